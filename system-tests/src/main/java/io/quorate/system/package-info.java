/**
 * The tests that need several modules. They are in {@code src/test}, by subject:
 *
 * <ul>
 *   <li>{@code sim}: whole clusters in the simulator, with scenarios, random seeds and the mutants that these must find
 *   <li>{@code tcp}: clusters in one process, over real sockets
 *   <li>{@code process}: clusters of real processes that are killed, cut off, or lose their disks
 *   <li>{@code compatibility}: programs and data of the releases work with the present build
 *   <li>{@code contract}: the contracts find the mistakes that are made in the example plugins
 *   <li>{@code mutants}: the tests of all modules catch the mistakes in {@code tools/scripts/mutants.txt}
 *   <li>{@code assembly}, {@code docs}: the modules fit together, and the documents fit the code
 * </ul>
 */
package io.quorate.system;

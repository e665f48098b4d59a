/**
 * Serves the requests of operators: {@code AdminClient} sends them, {@code AdminServer} admits them, and
 * {@code AdminHandler} carries them out.
 *
 * <p>Programs that are not members can connect as visitors. The transport passes them to a {@code Reception}, separate
 * from the frames of peers. The runtime uses this for {@code ./quorate admin}. By default, it accepts only visitors
 * from the same machine.
 *
 * <p>{@code AdminClient} and the types in its signatures are published, so they keep their names and their package.
 */
package io.quorate.internal.admin;

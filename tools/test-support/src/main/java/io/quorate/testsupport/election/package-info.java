/** Elections whose results a test chooses, and a search that uses them to set leaders against each other. */
package io.quorate.testsupport.election;

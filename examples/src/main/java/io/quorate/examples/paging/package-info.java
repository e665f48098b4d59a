/** A remote subscriber that copies a state which is too large for one answer. */
package io.quorate.examples.paging;

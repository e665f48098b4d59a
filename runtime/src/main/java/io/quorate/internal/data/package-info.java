/** Values that several packages share, with their stored forms. */
package io.quorate.internal.data;

/** The life cycle that all components of a replica share, and their notes for the health. */
package io.quorate.internal.component;

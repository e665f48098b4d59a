/** The search through the life of a service, with users of a lock beside the application of the simulator. */
package io.quorate.examples.life;

/**
 * What {@code quorate locks} needs to list the held locks and to end the lease of a dead holder. It is no API. It uses
 * only a query and the commands of all releases, so it changes neither the replicated state's form nor the effect of an entry.
 */
package io.quorate.coordination.internal;

package io.quorate.internal.format;

import java.lang.reflect.AccessibleObject;

/**
 * A service with which another module of Quorate lends its rights to the formats. An application may open or export its
 * packages to that module alone.
 */
public interface ModuleAccess {
    /** Calls {@link AccessibleObject#trySetAccessible} from the providing module. */
    boolean tryOpen(AccessibleObject member);
}

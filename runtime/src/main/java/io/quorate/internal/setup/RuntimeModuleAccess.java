package io.quorate.internal.setup;

import io.quorate.internal.format.ModuleAccess;
import java.lang.reflect.AccessibleObject;

/** Lets the formats read the packages of an application that says {@code opens ... to io.quorate}. */
public final class RuntimeModuleAccess implements ModuleAccess {
    @Override
    public boolean tryOpen(AccessibleObject member) {
        return member.trySetAccessible();
    }
}

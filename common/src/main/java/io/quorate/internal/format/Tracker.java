package io.quorate.internal.format;

import io.quorate.spi.wire.WireOutput;
import java.util.function.Consumer;

/** Accompanies the formats while they write a state, and learns what their bytes do not tell. Each of its three parts may be null. */
final class Tracker {
    /** For all bytes that are not part of a snapshot, and for flat values. */
    static final Tracker NONE = new Tracker(null, null, null);

    private final Places places;
    private final ObjectNumbers objects;
    private final Consumer<Class<?>> subclasses;
    /** This tracker within a mapping's result, whose collections may be temporary copies or constants. */
    private final Tracker mapped;

    /**
     * Creates a tracker.
     *
     * @param subclasses learns of each collection whose class has code or data that a load would lose
     */
    Tracker(Places places, ObjectNumbers objects, Consumer<Class<?>> subclasses) {
        this.places = places;
        this.objects = objects;
        this.subclasses = subclasses;
        this.mapped = new Tracker(this);
    }

    private Tracker(Tracker outer) {
        this.places = outer.places;
        this.objects = outer.objects;
        this.subclasses = null;
        this.mapped = this;
    }

    Tracker withinMapping() {
        return this == NONE ? this : mapped;
    }

    /** Returns the tracker for a second encoding of the same item. */
    Tracker repeating() {
        return new Tracker(null, objects, null);
    }

    /** Returns null outside a snapshot. */
    ObjectNumbers objects() {
        return objects;
    }

    /** Precedes the items of a section. */
    void enter(Section section) {
        if (places != null) {
            places.enter(section.name());
        }
    }

    /** Writes the next item of the present section. */
    void write(ValueFormat format, Object item, WireOutput out) {
        if (places == null) {
            format.write(item, out, ValueFormat.BUILT, this);
        } else {
            places.advance(-out.size());
            format.write(item, out, ValueFormat.BUILT, this);
            places.advance(out.size());
        }
    }

    /** True if a value is a collection of such a class, and {@link #report} would tell someone. */
    boolean objectsTo(Object value, TrackedFormat format) {
        return subclasses != null
                && format.isContainer()
                && value.getClass() != format.type()
                && Groups.hasOwnMembers(value.getClass());
    }

    void report(Object collection) {
        subclasses.accept(collection.getClass());
    }

    /** Notes the place of a value that is not null. See {@link Places#add}. */
    void note(Object value, TrackedFormat format, int position, int component) {
        if (places == null) {
            return;
        }
        if (!format.isContainer()) {
            places.add(value, Flavour.DECLARED, position, component);
        } else if (mapped != this) {
            Flavour flavour = Flavour.of(value, format.type());
            places.add(flavour.isUnmodifiable() ? null : value, flavour, position, component);
        }
    }
}

package io.quorate.internal.epoch;

import io.quorate.internal.component.Component;

/** Passes each tick to the current epoch, unless its core is paused, and to the announcements. Owned by the loop. */
public record EpochTicks(CurrentEpoch epoch, EpochAnnouncer announcer) implements Component {
    @Override
    public void tick() {
        epoch.active().ifPresent(now -> now.tick(announcer.haveOpened(now.otherMembers(), now.number)));
        announcer.tick(epoch.get().others());
    }
}

package io.otedama.storage.replica;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;

/** What can be wrong with a member, and what its operator does about it. The names travel in a {@link ReplicaReport}. */
enum GroupTrouble {
    AWAY(
            Status.DOWN,
            "a member of the group does not answer",
            "Start it, and open its port to the others; if it is gone for good, run `replica remove NAME`."),
    BEHIND(
            Status.DEGRADED,
            "a member of the group is behind the leader",
            "Leave the leader running until it has caught up; if its lag does not fall, look at its disk and network."),
    OTHER_SETTINGS(
            Status.DEGRADED,
            "members of the group differ in settings that decide about money",
            "Make these settings the same on all machines, and restart those that you have changed."),
    DISK(Status.DEGRADED, "the disk of a member takes no records", "Make room on that disk, or repair it."),
    NOT_COPIED(
            Status.DEGRADED,
            "a member cannot copy the records that it lacks",
            "Start the machine that led last; if that one leads, empty this member's data directory and run `replica join`."),
    CANNOT_LEAD(
            Status.DEGRADED,
            "a member of the group could not run the pool",
            "Run `check` with its settings, and mend what that names."),
    NO_LEADER(
            Status.DEGRADED,
            "no member of the group leads",
            "Start the members that are away, and open their ports to each other."),
    WITNESS_LEADS(
            Status.DEGRADED,
            "no machine of the group has the newest records",
            "If this lasts, start the machine that led last."),
    FAILED(
            Status.DOWN,
            "a member has failed and begins again",
            "If this lasts, make room on its disk, and read its log."),
    OLDER(Status.DOWN, "a member is older than the others", "Update that machine."),
    REMOVED(Status.DOWN, "a member was removed from the group", "To let it join again, run `replica join` there."),
    OTHER_JOURNAL(
            Status.DOWN,
            "a member has records that the group has lost",
            "Stop the pool before it pays again, and begin a new group from this machine with `replica found`;"
                    + " or give these records up: move its data directory away, and run `replica join`.");

    private final Status status;
    private final String cause;
    private final String remedy;

    GroupTrouble(Status status, String cause, String remedy) {
        this.status = status;
        this.cause = cause;
        this.remedy = remedy;
    }

    /**
     * @param detail the same for as long as the trouble is: each new one is logged
     */
    Case with(String detail) {
        return new Case(this, detail);
    }

    /** One that is there now. */
    record Case(GroupTrouble trouble, String detail) {
        ComponentHealth of(String component) {
            return of(component, trouble.status);
        }

        ComponentHealth of(String component, Status status) {
            return ComponentHealth.of(component, status, detail).because(trouble.cause, trouble.remedy);
        }

        /** With the remedy. */
        String sentence() {
            return detail + ". " + trouble.remedy;
        }
    }
}

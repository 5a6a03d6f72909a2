package starling.media.actor.branch;

/** The parts of a {@link BranchActor} that keep state about a migrating participant. */
record BranchParts(ChannelMembers members, BranchBook book, LocalFeatures features, ChannelEvents events,
        SenderPlaces places, BranchSession session,
        BranchVoice voice, BranchHearing hearing, PendingParticipants pending) {}

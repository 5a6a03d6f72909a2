package starling.media.actor.branch;

/** The parts of a {@link BranchActor} that have something of a member who moves. */
record BranchParts(ChannelMembers members, BranchBook book, ChannelFilters filters, ChannelEvents events,
        SenderPlaces places, SharedBitRate bitRate, BranchSession session, BranchVoice voice, BranchHearing hearing) {}

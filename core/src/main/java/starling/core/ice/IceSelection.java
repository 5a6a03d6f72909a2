package starling.core.ice;

/**
 * Which path media takes: the first one that works, later another one if the peer nominates it, the selected one has fallen
 * silent, or it was TCP and UDP works. Decides when a path is checked, since it lives on the answers.
 */
final class IceSelection {
    private static final long MIN_CHECK_GAP_NANOS = 20_000_000L;
    /** Between checks on paths that are not selected while the selected one is silent. */
    private static final long OTHERS_GAP_NANOS = 500_000_000L;
    /** A path that is not selected is asked again after this time if requests come from it. */
    private static final long STALE_NANOS = 2_500_000_000L;
    /** A receiver of video sends RTCP at least this often. */
    private static final long RECEIVING_NANOS = 1_500_000_000L;
    /** UDP may work in one direction only, and a client gives up after 9 s of silence. */
    private static final long ONE_WAY_NANOS = 8_000_000_000L;

    private final IceRole role;
    private final IcePairs pairs;
    private final IceChecks checks;
    private final IceMonitor monitor;
    private final IceCounters counters;
    private final IceChallenge challenge = new IceChallenge();
    private final HeadStart udpFirst = new HeadStart();
    private IcePair selected;
    /** False while the peer is to stay with another node. */
    boolean nominates = true;

    IceSelection(IceRole role, IcePairs pairs, IceChecks checks, IceMonitor monitor, IceCounters counters) {
        this.role = role;
        this.pairs = pairs;
        this.checks = checks;
        this.monitor = monitor;
        this.counters = counters;
    }

    /** Null until a check has succeeded. */
    IcePair selected() {
        return selected;
    }

    /** When {@link #onDeadline} wants to be called; {@link Long#MAX_VALUE}: not at all. */
    long nextDeadlineNanos() {
        return challenge.endsNanos();
    }

    void onDeadline(long nowNanos) {
        if (nowNanos >= challenge.endsNanos()) {
            select(challenge.challenger(), nowNanos);
        }
    }

    /** A client has sent a check, the first or a later one. */
    void onClientCheck(long nowNanos) {
        udpFirst.begin(nowNanos);
    }

    /** Whether a check of the client gets no answer yet, since another path may be about to work that is better for the whole call. */
    boolean isHeld(IcePair pair, long nowNanos) {
        return selected == null && udpFirst.holds(pair, nowNanos);
    }

    /** When nothing is held any more. */
    long heldUntilNanos() {
        return udpFirst.endsNanos();
    }

    /** Checks a path now, and again soon until it answers. */
    void checkNow(IcePair pair, long nowNanos) {
        if (isHeld(pair, nowNanos)) {
            return;
        }
        pair.restartRetries(nowNanos);
        check(pair, nowNanos);
    }

    void check(IcePair pair, long nowNanos) {
        if (pair == selected) {
            monitor.onCheckSent(nowNanos);
        }
        checks.send(pair, nominates && role.isControlling() && pair == selected, nowNanos);
    }

    /** The selected path; the others, too, while it is silent, and any time those that would be better. */
    void checkPeriodically(long nowNanos) {
        IceState state = monitor.state();
        if (selected == null) {
            monitor.skipCheck(nowNanos);
        } else {
            check(selected, nowNanos);
        }
        for (int i = 0; i < pairs.size(); i++) {
            IcePair pair = pairs.get(i);
            boolean worthIt = state == IceState.CHECKING || state == IceState.DISCONNECTED
                    || selected != null && pair.isPreferableTo(selected, nowNanos);
            if (worthIt && pair != selected && nowNanos - pair.lastCheckNanos >= OTHERS_GAP_NANOS) {
                check(pair, nowNanos);
            }
        }
    }

    /** Whether a request on this path is a reason to check it (RFC 8445 section 7.3.1.4). */
    boolean wantsTriggeredCheck(IcePair pair, long nowNanos) {
        if (!pair.checked) {
            return true;
        }
        long sinceLast = nowNanos - pair.lastCheckNanos;
        if (!pair.valid || pair == selected && monitor.state() != IceState.CONNECTED) {
            return sinceLast >= MIN_CHECK_GAP_NANOS;
        }
        return pair != selected && sinceLast >= STALE_NANOS;
    }

    void onPeerNominated(IcePair pair, long nowNanos) {
        pairs.nominate(pair);
        if (pair.isFresh(nowNanos) && pair != selected) {
            select(pair, nowNanos);
        }
    }

    /** What was nominated before counts no more. */
    void onRoleChanged(long nowNanos) {
        pairs.nominate(null);
        if (role.isControlling() && selected != null) {
            selected.restartRetries(nowNanos);
        }
    }

    /**
     * A check has succeeded.
     *
     * @param first on this path
     * @param sentNanos when the check was sent
     */
    void onSuccess(IcePair pair, boolean first, long sentNanos, long nowNanos) {
        if (pair != selected) {
            pair.onAnswered(sentNanos);
            pair.stopRetries();
            onOtherPathWorks(pair, first, nowNanos);
            return;
        }
        if (pair.nominated || !nominates || !role.isControlling()) {
            pair.stopRetries();
        }
        challenge.onSelectedAnswered(sentNanos);
        monitor.onSuccess(pair.roundTripNanos, nowNanos);
    }

    /** Takes it if there is no better one; else the selected path has to show that it still works. */
    private void onOtherPathWorks(IcePair pair, boolean first, long nowNanos) {
        if (pair.path.isStream() && isUdpStillInUse(nowNanos)) {
            return;
        }
        boolean fellSilent = selected != null && monitor.state() != IceState.CONNECTED;
        if (fellSilent) {
            selected.onFellSilent(nowNanos);
        }
        if (selected == null || fellSilent || isBetter(pair, nowNanos)) {
            select(pair, nowNanos);
            return;
        }
        boolean selectedIsSilent = nowNanos - selected.lastRequestNanos > STALE_NANOS;
        if (role.isControlling() && !challenge.isRunning() && (first || selectedIsSilent)) {
            challenge.begin(pair, selected.roundTripNanos, nowNanos);
            checkNow(selected, nowNanos);
        }
    }

    /** Congestion drops checks over UDP, while TCP retransmits them. Media over TCP would be seconds late on such a network. */
    private boolean isUdpStillInUse(long nowNanos) {
        return role.isControlling() && selected != null && !selected.path.isStream()
                && monitor.state() != IceState.DISCONNECTED && nowNanos - monitor.lastSuccessNanos() < ONE_WAY_NANOS
                && selected.path.hasReceivedSince(nowNanos - RECEIVING_NANOS);
    }

    private boolean isBetter(IcePair pair, long nowNanos) {
        return role.isControlling() ? pair.isPreferableTo(selected, nowNanos) : pair.nominated;
    }

    private void select(IcePair pair, long nowNanos) {
        if (selected != null) {
            counters.pathChanges++;
            selected.stopRetries();
        }
        challenge.end();
        selected = pair;
        monitor.onSuccess(pair.roundTripNanos, nowNanos);
        monitor.onPathChanged(pair.lastSuccessNanos);
        if (role.isControlling()) {
            pair.nominated = false;
            checkNow(pair, nowNanos);
        }
    }

    /** A path is known no more. If it was the selected one, the one that answered last takes its place or is asked again. */
    void onRemoved(IcePair pair) {
        if (pair == challenge.challenger()) {
            challenge.end();
        }
        if (pair != selected) {
            return;
        }
        challenge.end();
        IcePair latest = pairs.latestValid();
        selected = latest != null && latest.isFresh(monitor.lastSuccessNanos()) ? latest : null;
        if (selected != null) {
            monitor.onPathChanged(selected.lastSuccessNanos);
        }
        if (latest != null && (role.isControlling() || selected == null)) {
            latest.nominated = false;
            latest.restartRetries(monitor.lastSuccessNanos());
        }
    }
}

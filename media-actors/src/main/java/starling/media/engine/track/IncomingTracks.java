package starling.media.engine.track;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import starling.core.audio.UplinkRedControl;
import starling.core.media.ReceiveTrack;
import starling.core.media.Sparing;
import starling.core.stream.ReceiveStream;
import starling.media.engine.MediaState;
import starling.media.engine.route.SourceTable;
import starling.media.engine.speech.SpeechTable;
import starling.media.engine.way.SessionTools;

/** What one client sends, as each negotiation has it as a whole. Used by the loop's thread alone. */
final class IncomingTracks {
    private static final IncomingTrack[] NONE = {};

    private final SessionTools session;
    private final SourceTable sources;
    private final SpeechTable speech;
    private final boolean offered;
    private final IncomingTrack.Feedback feedback;
    private IncomingTrack[] all = NONE;
    /** Of all of them. */
    private IncomingEncoding[] encodings = {};
    /** A bit for each. */
    private int pausedKinds;
    private final UplinkRedControl redControl = new UplinkRedControl();
    /** Whether the client has declared encryption. */
    private boolean marked;

    /** @param offered whether the client has offered, in place of the server */
    IncomingTracks(SessionTools session, SourceTable sources, SpeechTable speech, boolean offered,
            IncomingTrack.Feedback feedback) {
        this.session = session;
        this.sources = sources;
        this.speech = speech;
        this.offered = offered;
        this.feedback = feedback;
    }

    IncomingTrack[] all() {
        return all;
    }

    IncomingEncoding[] encodings() {
        return encodings;
    }

    /** @param before how far another node has come with them */
    void negotiate(List<ReceiveTrack> tracks, boolean encrypted, List<MediaState.Incoming> before) {
        marked = encrypted;
        List<IncomingTrack> next = new ArrayList<>();
        for (ReceiveTrack track : tracks) {
            IncomingTrack in = Stream.of(all).filter(one -> one.goesOnAs(track)).findFirst()
                    .orElseGet(() -> open(track, before));
            in.update(track);
            next.add(in);
        }
        Stream.of(all).filter(in -> !next.contains(in)).forEach(IncomingTrack::close);
        all = next.toArray(NONE);
        encodings = next.stream().flatMap(in -> in.encodings().stream()).toArray(IncomingEncoding[]::new);
    }

    private IncomingTrack open(ReceiveTrack track, List<MediaState.Incoming> before) {
        IncomingTrack in = new IncomingTrack(session, track, sources, speech, feedback,
                before.stream().filter(state -> state.kind() == track.kind()).findFirst());
        if (offered) { // OBS and FFmpeg make no key frame when asked
            in.encodings().forEach(encoding -> encoding.source().keepPictures());
        }
        return in;
    }

    /** Looks which of them nobody takes; true if others are to be paused than before. */
    boolean spare(Sparing sparing, long nowNanos) {
        int now = 0;
        for (IncomingTrack in : all) {
            in.spare(sparing, nowNanos);
            now |= in.isPaused() ? 1 << in.track().kind().ordinal() : 0;
        }
        boolean changed = now != pausedKinds;
        pausedKinds = now;
        return changed;
    }

    /** Measures the loss of the audio, and asks the sender for the redundancy and FEC that it and its receivers need. */
    void onSecond() {
        boolean red = false;
        boolean congested = false;
        for (IncomingEncoding in : encodings) {
            AudioUplink audio = in.audio();
            if (audio != null) {
                audio.onSecond();
                in.stream().reportAtLeast(in.fecPercent());
                red |= audio.needsRed() && (marked || in.source().isPlainOpus());
                congested |= audio.isCongested();
            }
        }
        if (redControl.onSecond(red, congested)) {
            session.events().lossyUplink(redControl.isOn());
        }
    }

    List<ReceiveTrack> paused() {
        return Stream.of(all).filter(IncomingTrack::isPaused).map(IncomingTrack::track).toList();
    }

    /** Whether the client has offered, in place of the server. */
    boolean areOffered() {
        return offered;
    }

    /** When the latest packet came; {@link Long#MIN_VALUE} before the first. */
    long latestNanos() {
        return Stream.of(encodings).filter(in -> in.stream() != null).mapToLong(IncomingEncoding::latestNanos).max()
                .orElse(Long.MIN_VALUE);
    }

    /** Over all streams that have begun. */
    long sum(ToLongFunction<ReceiveStream> count) {
        long sum = 0;
        for (IncomingEncoding in : encodings) {
            sum += in.stream() == null ? 0 : count.applyAsLong(in.stream());
        }
        return sum;
    }

    /** Packets of the present tracks that never came. */
    long lost() {
        return sum(ReceiveStream::packetsLost);
    }
}

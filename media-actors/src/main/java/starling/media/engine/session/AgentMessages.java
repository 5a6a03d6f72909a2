package starling.media.engine.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.agent.AgentFrames;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageLabel;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.MessagingTerms;
import starling.core.sctp.MessageBytes;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LabelCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.messaging.DeclaredLabels;
import starling.media.engine.messaging.LabelTally;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.messaging.MessageReader;
import starling.media.engine.messaging.MessageSender;
import starling.media.engine.way.SessionTools;

/** Connects the labels that an agent has declared to the messages of its channel. Used by the loop's thread alone. */
@NullMarked
final class AgentMessages {
    private final SessionTools session;
    private final LoopMessages loop;
    private final DeclaredLabels labels;
    private final AgentFrames frames;
    private final BundleId bundle;
    private final MessageSender sender;
    private final Map<String, Declared> declared = new HashMap<>();

    AgentMessages(SessionTools session, LoopMessages loop, DeclaredLabels labels, AgentFrames frames,
            Optional<MessagingTerms> terms) {
        this.session = session;
        this.loop = loop;
        this.labels = labels;
        this.frames = frames;
        this.bundle = terms.map(MessagingTerms::bundle).orElse(new BundleId(session.id().value()));
        this.sender = loop.sender(session.id(), bundle, session.limits(),
                () -> session.counters().increment(ConnectionCounter.REFUSED_MESSAGE));
        for (MessagingChannel channel : terms.map(MessagingTerms::channels).orElse(List.of())) {
            Declared one = new Declared(channel);
            declared.put(channel.label(), one);
            if (channel.receives()) {
                loop.add(one.label, one);
            }
        }
    }

    /** Returns false if the agent has not declared that it sends on this label. */
    boolean send(String label, byte[] data) {
        Declared one = declared.get(label);
        if (one == null || !one.channel.sends()) {
            return false;
        }
        one.counts.received(data);
        session.counters().increment(ConnectionCounter.RECEIVED_MESSAGE);
        session.counters().add(ConnectionCounter.RECEIVED_MESSAGE_BYTE_SIZE, data.length);
        if (!session.session().sending().messages()) {
            session.loop().counters().increment(LoopCounter.MESSAGES_NOT_FORWARDED);
            session.counters().increment(ConnectionCounter.REFUSED_MESSAGE);
            one.counts.add(LabelCounter.REFUSED_MESSAGE, 1);
        } else if (one.channel.namesReceivers()) {
            loop.sendToListed(sender, one.label, false, data);
        } else {
            loop.send(sender, one.label, false, data);
        }
        return true;
    }

    void close() {
        for (Declared one : declared.values()) {
            loop.remove(one.label, one);
            labels.leave(one.label, one.channel.receives(), one.channel.sends());
        }
    }

    private final class Declared implements MessageReader {
        private final MessagingChannel channel;
        private final MessageLabel label;
        private final LabelTally counts;

        Declared(MessagingChannel channel) {
            this.channel = channel;
            this.label = new MessageLabel(session.channel(), channel.label());
            this.counts = labels.enter(label, loop, channel.receives(), channel.sends());
        }

        @Override
        public ConnectionId connection() {
            return session.id();
        }

        @Override
        public BundleId bundle() {
            return bundle;
        }

        @Override
        public MessageForm form() {
            return MessageForm.PLAIN;
        }

        @Override
        public void take(ClientMessage said, @Nullable MessageBytes message) {
            if (message != null) {
                frames.message(said.sender(), channel.label(), message.bytes());
                session.loop().counters().increment(LoopCounter.MESSAGES_TO_CLIENTS);
                session.counters().increment(ConnectionCounter.SENT_MESSAGE);
                session.counters().add(ConnectionCounter.SENT_MESSAGE_BYTE_SIZE, message.length());
                counts.sent(message.bytes());
            }
        }
    }
}

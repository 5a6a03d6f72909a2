package starling.api.invite;

import java.net.InetAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.media.port.AuthPort;

/** Who has the last word on an invited client, and keeps the logs. Any thread; never blocks. */
public interface AfterInvitation extends AuthPort {
    /** @param completed adds to the JSON text of an answer what the invitation says */
    CompletionStage<AuthVerdict> authorize(AuthQuestion question, InetAddress client, UnaryOperator<String> completed);

    /** Nobody is asked about this client: it is only written down. */
    void refused(AuthQuestion question, InetAddress client, String reason);
}

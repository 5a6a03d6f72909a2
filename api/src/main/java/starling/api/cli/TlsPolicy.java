package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import java.io.File;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.api.child.StreamUrl;

/** Has FFmpeg verify the certificate of an RTMPS or RTSPS server. Unless the options forbid it, a failure turns verification off. */
@NullMarked
final class TlsPolicy {
    private final @Nullable StreamUrl url;
    private final @Nullable String caFile;
    private final boolean strict;
    private final boolean supported;
    private boolean verifies = true;
    private volatile boolean rejected;

    /** @param url null for a file */
    TlsPolicy(@Nullable StreamUrl url, StreamOptions options) throws CommandException {
        this.url = url;
        caFile = options.given().get("--ca-file");
        strict = caFile != null || options.has("--tls-verify");
        boolean rtmps = url != null && url.is("rtmps");
        boolean rtsps = url != null && url.is("rtsps");
        expect(!strict || rtmps || rtsps,
                "--tls-verify, --ca-file: no TLS here (expected: an rtmps:// or rtsps:// URL)");
        expect(caFile == null || new File(caFile).canRead(),
                "--ca-file: cannot be read (expected: a file with PEM certificates)");
        supported = rtmps || (rtsps && FfmpegCall.hasOption("demuxer=rtsp", "-tls_verify"));
        if (rtsps && !supported) {
            failOrWarn("a newer FFmpeg, whose RTSP demuxer has the option tls_verify");
        }
    }

    /** Adds the options for the URL that follows. */
    FfmpegCall apply(FfmpegCall call) {
        rejected = false;
        if (supported) {
            call.options("-tls_verify", verifies ? "1" : "0");
        }
        return caFile == null ? call : call.options("-ca_file").argument(caFile);
    }

    void onError(String line) {
        if (line.matches("(?i)\\[tls @.*certificate.*")) {
            rejected = true;
        }
    }

    /** Whether FFmpeg has rejected the certificate, and is to run again without verification. */
    boolean fallBack() throws CommandException {
        if (!rejected || !verifies) {
            return false;
        }
        failOrWarn("a valid certificate for this host from a CA of the system, or from one in --ca-file");
        verifies = false;
        return true;
    }

    private void failOrWarn(String expected) throws CommandException {
        String problem = "the certificate of " + url + " cannot be verified (expected: " + expected + ")";
        if (strict) {
            throw new CommandException(CommandException.FAILED, problem);
        }
        System.err.println("starling: warning: " + problem
                + ". Connecting anyway, so an impostor could get the key or password; --tls-verify prevents that");
    }
}

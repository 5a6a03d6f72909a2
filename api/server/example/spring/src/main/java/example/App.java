package example;

import static java.lang.System.getenv;

import java.time.Duration;
import java.util.*;
import org.jspecify.annotations.*;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.*;
import org.springframework.web.bind.annotation.*;
import starling.server.*;
import starling.server.model.*;

@NullMarked
@RestController
@SpringBootApplication
public class App {
    private static final String CHANNEL = "lobby";
    private static final String HOST = "ada";

    private final StarlingApi api = new StarlingApi(List.of(getenv("API_URLS").split(",")), getenv("API_TOKEN"));
    private final TokenSigner tokens = new TokenSigner(getenv("INVITATION_SECRET"));
    private final WebhookVerifier webhooks = new WebhookVerifier(getenv("WEBHOOK_SECRET"));
    /** Stands in for your accounts and login sessions. */
    private final Map<String, UUID> sessions = Map.of(HOST, UUID.randomUUID(), "bob", UUID.randomUUID(), "eve", UUID.randomUUID());

    record Form(@Nullable String user, @Nullable String password, @Nullable UUID session) {}

    public static void main(String[] arguments) {
        SpringApplication.run(App.class, "--server.address=127.0.0.1", "--server.port=" + getenv("PORT"));
        System.out.println("Open http://127.0.0.1:" + getenv("PORT") + "/");
    }

    /** Takes bytes, because the signature covers the raw body. */
    @PostMapping("/webhook")
    void webhook(@RequestBody byte[] body, @RequestHeader HttpHeaders headers) {
        WebhookEnvelope event = webhooks.event(body, headers::getFirst);
        if (event instanceof ConnectionCreatedEvent joined) {
            System.out.println(joined.clientId() + " joined");
        } else if (event instanceof ConnectionDestroyedEvent left) {
            System.out.println(left.clientId() + " left: " + left.data().reason());
        }
    }

    /** All users share one password, so any of them can log in as the host. Replace this with your own login. */
    @PostMapping("/login")
    Map<String, Object> login(@RequestBody Form form) {
        UUID session = sessions.get(String.valueOf(form.user()));
        if (session == null || !getenv("PASSWORD").equals(form.password())) {
            throw new SecurityException("Wrong user or password");
        }
        return Map.of("session", session, "host", HOST.equals(form.user()), "url", getenv("SIGNALING_URL"), "channel", CHANNEL);
    }

    @PostMapping("/token")
    Map<String, String> token(@RequestBody Form form) {
        String user = userOf(form);
        return Map.of("token", tokens.sign(new Grant(CHANNEL).sub(user).name(user), Duration.ofMinutes(5)));
    }

    @PostMapping("/kick")
    RemoveClientRequest kick(@RequestBody Form form) {
        if (!userOf(form).equals(HOST)) {
            throw new SecurityException("Only the host can kick");
        }
        // Without mayReturn(false), the user could fetch a new token and join again. The ban lasts until the session ends.
        return api.removeClient(new RemoveClientRequest(CHANNEL, Objects.toString(form.user(), "")).mayReturn(false));
    }

    private String userOf(Form form) {
        return sessions.keySet().stream().filter(user -> Objects.equals(sessions.get(user), form.session())).findAny()
                .orElseThrow(() -> new SecurityException("Log in first"));
    }

    @ExceptionHandler({SecurityException.class, WebhookException.class, ApiException.class})
    ResponseEntity<String> failed(RuntimeException e) {
        int status = e instanceof SecurityException ? 403 : e instanceof WebhookException ? 400 : 502;
        return ResponseEntity.status(status).contentType(MediaType.TEXT_PLAIN).body(e.getMessage());
    }
}

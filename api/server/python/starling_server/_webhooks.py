import base64
import hmac
import re
import time
from collections.abc import Iterable
from typing import Any, Protocol, cast

from ._calls import parse_json
from .types import AuthRequest, Webhook

_TOLERANCE_SECONDS = 300


class Headers(Protocol):
    """A dict, or the request headers of Starlette, Django, Flask or aiohttp."""

    def items(self) -> Iterable[tuple[str, str]]: ...


class WebhookError(Exception):
    """A request is not a valid webhook. Respond with status 400."""

    def __init__(self, code: str, detail: str) -> None:
        super().__init__(code, detail)
        self.code = code

    def __str__(self) -> str:
        return ": ".join(self.args)


class WebhookVerifier:
    """Verifies and parses webhooks from their raw body. `secrets` is the value of `webhook_signing_secret`."""

    def __init__(self, secrets: str) -> None:
        found = [re.fullmatch(r"whsec_((?:[A-Za-z0-9+/]{4}){8,}(?:[A-Za-z0-9+/]{2,3})?)={0,2}", secret.strip()) for secret in str(secrets).split(",")]
        if not all(found):
            raise ValueError("secret: invalid (expected: whsec_ and Base64, as in webhook_signing_secret)")
        self._keys = [base64.b64decode(match[1] + "==") for match in found if match]

    def event(self, body: bytes | str, headers: Headers) -> Webhook:
        """For the event, session and stats webhooks. It also returns events of unknown types."""
        if "type" not in (fields := self._verify(body, headers)):
            raise WebhookError("BadBody", "no type (expected: an event; use auth() for auth_webhook_url)")
        return cast(Webhook, fields)

    def auth(self, body: bytes | str, headers: Headers) -> AuthRequest:
        """For the auth webhook. Respond with an AuthReply."""
        if "type" in (fields := self._verify(body, headers)):
            raise WebhookError("BadBody", "an event (expected: a request to auth_webhook_url; use event() for the others)")
        return cast(AuthRequest, fields)

    def _verify(self, body: bytes | str, headers: Headers) -> dict[str, Any]:
        values = {name.lower(): value for name, value in headers.items()}
        for name in (names := ("webhook-id", "webhook-timestamp", "webhook-signature")):
            if not values.get(name):
                raise WebhookError("MissingHeader", f"{name} (expected: webhook_signing_secret in every node's sora.conf)")
        identifier, timestamp, signatures = (values[name].encode(errors="replace") for name in names)
        if not (isinstance(body, bytes | bytearray | str) and body):
            raise WebhookError("BodyNotRaw", "the body is empty or already parsed (expected: its bytes, such as await request.body())")
        body = body.encode(errors="replace") if isinstance(body, str) else body
        expected = [b"v1," + base64.b64encode(hmac.digest(key, b".".join([identifier, timestamp, body]), "sha256")) for key in self._keys]
        if not any(hmac.compare_digest(ours, theirs) for ours in expected for theirs in signatures.split(b" ")):
            raise WebhookError("BadSignature", "no signature matches (expected: the node's webhook_signing_secret, and a body that was not written again)")
        age = int(time.time()) - (int(timestamp) if re.fullmatch(rb"[0-9]{1,18}", timestamp) else 0)
        if abs(age) > _TOLERANCE_SECONDS:
            raise WebhookError("BadTimestamp", f"signed {age} s ago (expected: within {_TOLERANCE_SECONDS} s; synchronize the clocks, unless this is a replay)")
        if not isinstance(fields := parse_json(body), dict):
            raise WebhookError("BadBody", "not a JSON object (expected: a webhook of Starling)")
        return fields

import base64
import contextlib
import hmac
import json
import math
import re
import time

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from .types import Grant

_MAX_CHARACTERS = 8000


class TokenSigner:
    """Signs invitations. `key` is the secret of an HS256 line in `invitation_keys_file`, or the private key in PEM for an ES256 line."""

    def __init__(self, key: str | bytes) -> None:
        text = (key if isinstance(key, bytes) else key.encode() if isinstance(key, str) else b"").strip()
        self._key = text if re.fullmatch(rb"\S{32,}", text) else _private_key(text)

    def sign(self, grant: Grant, valid_seconds: float) -> str:
        """A client can join with the token for `valid_seconds`. Its call can last longer."""
        if not grant.get("channel_id"):
            raise ValueError("channel_id: missing (expected: the channel that the token opens)")
        if not (isinstance(valid_seconds, int | float) and 1 <= valid_seconds < math.inf):
            raise ValueError(f"valid_seconds: {valid_seconds!r} (expected: a number, at least 1)")
        # A token permits more without some claims, so one that a failed lookup has left empty must not be dropped.
        for claim, value in [*grant.items(), *(grant.get("rights") or {}).items()]:
            if value is None:
                raise ValueError(f"{claim}: None (expected: a value; leave the key out for a token without this claim)")
        parts = {"alg": "HS256" if isinstance(self._key, bytes) else "ES256"}, {**grant, "exp": int(time.time() + valid_seconds)}
        text = b".".join(_encode(json.dumps(part, separators=(",", ":"), ensure_ascii=False, allow_nan=False).encode()) for part in parts)
        if isinstance(self._key, bytes):
            signature = hmac.digest(self._key, text, "sha256")
        else:
            signature = b"".join(number.to_bytes(32) for number in utils.decode_dss_signature(self._key.sign(text, ec.ECDSA(hashes.SHA256()))))
        if len(token := text + b"." + _encode(signature)) > _MAX_CHARACTERS:
            raise ValueError(f"token: {len(token)} characters (expected: <= {_MAX_CHARACTERS}; shorten the claims)")
        return token.decode()


def _encode(data: bytes) -> bytes:
    return base64.urlsafe_b64encode(data).rstrip(b"=")


def _private_key(pem: bytes) -> ec.EllipticCurvePrivateKey:
    with contextlib.suppress(ValueError, TypeError, UnsupportedAlgorithm):
        key = serialization.load_pem_private_key(pem, None)
        if isinstance(key, ec.EllipticCurvePrivateKey) and key.curve.name == "secp256r1":
            return key
    raise ValueError("key: invalid (expected: a secret of at least 32 characters without spaces, or a P-256 private key in PEM)")

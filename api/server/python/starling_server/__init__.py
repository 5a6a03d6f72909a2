"""Tokens, a typed API client and webhook verification for backends of Starling. See docs/backend.md."""

from ._calls import ApiError
from ._clients import AsyncStarlingApi, StarlingApi
from ._tokens import TokenSigner
from ._webhooks import WebhookError, WebhookVerifier

__all__ = ["ApiError", "AsyncStarlingApi", "StarlingApi", "TokenSigner", "WebhookError", "WebhookVerifier"]

"""For RealNodeTest: verifies a real node's webhooks, calls its API, and prints a token for each key."""

import asyncio
import json
import sys
import unittest
from pathlib import Path

from starling_server import ApiError, AsyncStarlingApi, StarlingApi, TokenSigner, WebhookVerifier

given, check = json.loads(Path(sys.argv[1]).read_bytes()), unittest.TestCase()
for delivery in given["deliveries"]:
    for secret in given["secrets"]:
        check.assertEqual(json.loads(delivery["body"]), getattr(WebhookVerifier(secret), delivery["kind"])(delivery["body"], delivery["headers"]))
with StarlingApi(given["urls"], given["token"], timeout=60) as api, check.assertRaisesRegex(ApiError, "ChannelNotFound.*部屋"):
    api.disconnect_channel(channel_id="部屋")


async def get_mode():
    async with AsyncStarlingApi(given["urls"], given["token"], timeout=60) as api:
        return await api.get_mode()


check.assertEqual("normal", asyncio.run(get_mode())["mode"])
for key in given["keys"]:
    print(TokenSigner(key).sign({"channel_id": "room"}, 600))

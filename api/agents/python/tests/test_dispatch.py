"""The example's dispatcher, with mocks for its web server, API client and bot."""

import asyncio
import os
import runpy
import sys
import unittest
from pathlib import Path
from unittest import mock

from starling_agent import Closed

DISPATCH = Path(__file__).resolve().parents[3] / "server/example/agent/dispatch.py"


class DispatchTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        self.bot, self.meeting, fastapi = mock.AsyncMock(), mock.Mock(), mock.Mock()
        self.bot.run.side_effect = self.run_bot
        self.running, self.failures = 0, []
        self.connections = self.meeting.api.list_channel_connections = mock.AsyncMock(return_value=[{"client_id": "ada"}])
        fastapi.FastAPI().post.return_value = lambda handler: handler
        with mock.patch.dict(sys.modules, bot=self.bot, meeting=self.meeting, fastapi=fastapi, starling_server=mock.Mock(ApiError=LookupError)):
            self.webhook = runpy.run_path(str(DISPATCH))["webhook"]
        self.webhook.__globals__.update(REJOIN_SECONDS=0, print=mock.Mock())
        self.enterContext(mock.patch.dict(os.environ, SIGNALING_URL="unused"))

    async def run_bot(self, *_):
        if self.failures:
            raise self.failures.pop(0)
        self.running += 1
        try:
            await asyncio.Event().wait()
        except asyncio.CancelledError:  # as Pipecat's runner does
            self.running -= 1

    async def notify(self, kind):
        self.meeting.webhooks.event.return_value = {"type": f"connection.{kind}", "channel_id": "room", "client_id": "ada"}
        await self.webhook(mock.AsyncMock())
        for _ in range(20):  # nothing here takes time
            await asyncio.sleep(0)

    async def test_keeps_a_removed_agent_out_until_the_channel_is_empty(self):
        self.failures = [Closed(1000, "REMOVED")]
        await self.notify("created")
        await self.notify("created")
        self.assertEqual(1, self.bot.run.call_count)
        self.connections.return_value = []
        await self.notify("destroyed")
        self.connections.return_value = [{"client_id": "ada"}]
        await self.notify("created")
        self.assertEqual(1, self.running)

    async def test_retries_until_the_last_person_has_left(self):
        self.failures = [ConnectionRefusedError(), Closed(4490, "NODE-OVERLOADED")]
        await self.notify("created")
        self.assertEqual(1, self.running)
        self.connections.return_value = [{"client_id": "agent"}]
        await self.notify("destroyed")
        self.assertEqual((0, 3), (self.running, self.bot.run.call_count))

    async def test_stays_for_a_person_who_joins_during_the_check(self):
        async def stale_list(**_):
            await answered.wait()
            return []

        answered = asyncio.Event()
        await self.notify("created")
        self.connections.side_effect = stale_list
        await self.notify("destroyed")
        self.connections.side_effect = None
        await self.notify("created")
        answered.set()
        await self.notify("updated")
        self.assertEqual(1, self.running)

import asyncio
import json
import time
from unittest import mock

from mock_node import MockNode, NodeTest
from starling_agent import Closed, _connection, connect


async def until(agent, kind):
    async for event in agent:
        if event.type == kind:
            return event


class ReconnectTest(NodeTest):
    async def test_ends_with_its_node_unless_asked_to_reconnect(self):
        async with connect(self.node.url, "room") as agent:
            await (await self.node.connections.get()).socket.close(1000, "SERVER-SHUTDOWN")
            with self.assertRaisesRegex(Closed, "1000 SERVER-SHUTDOWN"):
                await until(agent, "reconnected")
        self.assertNotIn("starling_resume", self.node.requests[0])

    async def test_resumes_on_a_discovered_node_with_its_identity(self):
        other = await MockNode().start(self)
        self.node.peers = [other.url, "file:///not-a-node", 7]
        async with connect(self.node.url, "room", "invitation", reconnect=True) as agent:
            first = await self.node.connections.get()
            await first.socket.send(json.dumps({"type": "push", "starling_session_token": "ticket", "data": {}}))
            await first.socket.send(json.dumps({"type": "push", "data": "next"}))
            self.assertEqual("next", (await until(agent, "push")).data)
            self.node.refusals = ["BLOCKED-NEW-CONNECTION"] * 100
            await first.socket.close(1000, "SERVER-SHUTDOWN")

            self.assertEqual("SERVER-SHUTDOWN", (await until(agent, "reconnecting")).reason)
            self.assertEqual(0, (await until(agent, "reconnected")).unplayed_ms)
        self.assertEqual({"previous_connection_id": "C1", "session_token": "ticket"}, other.requests[0]["starling_resume"])
        self.assertEqual(("bot", "invitation"), (other.requests[0]["client_id"], other.requests[0]["metadata"]["access_token"]))

    async def test_reports_the_audio_that_a_crash_has_lost(self):
        self.node.answers_marks = False
        async with connect(self.node.url, "room", reconnect=True) as agent:
            first, start = await self.node.connections.get(), time.monotonic()
            for _ in range(1000):
                await agent.say_opus(b"\x18", 30)  # 60 ms
            mark = asyncio.create_task(agent.mark())
            await first.next(3)
            first.socket.transport.abort()
            await until(agent, "reconnecting")
            played_ms = 1000 * (time.monotonic() - start)
            await agent.say_opus(b"\xfb\x03", 30)  # three frames of 20 ms
            self.assertFalse(await agent.send("#chat", "lost"))

            self.assertTrue(60_080 - played_ms <= (await until(agent, "reconnected")).unplayed_ms <= 60_080)
            self.node.answers_marks = True
            self.assertEqual([False, False, True], [await mark, await agent.mark(), await agent.mark()])
            self.assertEqual(("C2", "bot"), (agent.connection_id, agent.client_id))

    async def test_estimates_a_live_backlog_as_the_node_skips_it(self):
        # Two chunks of 6 s: the second finds a standing backlog, or comes when the first has ended.
        for live, pause, queued in (True, 0.61, 6.23), (False, 0.61, 11.39), (True, 6, 6):
            async with connect(self.node.url, "room") as agent:
                with mock.patch("starling_agent.time") as clock:
                    clock.monotonic.return_value = time.monotonic() - pause
                    for _ in range(2):
                        clock.monotonic.return_value += pause
                        for _ in range(100):
                            await agent.say_opus(b"\x18", 30, live=live)
                    self.assertAlmostEqual(queued, agent.queued_seconds, 3)

    async def test_answers_clear_and_calls_across_a_reconnection(self):
        async with connect(self.node.url, "room", reconnect=True) as agent:
            (await self.node.connections.get()).socket.transport.abort()
            await until(agent, "reconnecting")
            await agent.say_opus(b"\x18", 30)
            dropped_ms, error = await asyncio.gather(agent.clear(), agent.call("starling/Choose"), return_exceptions=True)
            self.assertEqual((60, 0, 0), (dropped_ms, (await until(agent, "reconnected")).unplayed_ms, await agent.clear()))
            self.assertIn("may not have run", str(error))

    async def test_leaves_a_silent_node(self):
        with mock.patch.object(_connection, "_SILENT_SECONDS", 1):
            async with connect(self.node.url, "room", reconnect=True) as agent:
                first = await self.node.connections.get()
                first.socket.keepalive_task.cancel()
                self.assertEqual(1006, (await until(agent, "reconnecting")).code)

    async def test_stays_out_after_a_removal_also_if_it_was_offline(self):
        for code, reason, refusals in (1000, "REMOVED spam", []), (1000, "SERVER-SHUTDOWN", ["NODE-OVERLOADED", "REMOVED spam"]):
            async with connect(self.node.url, "room", reconnect=True) as agent:
                self.node.refusals, self.node.requests = list(refusals), []
                await (await self.node.connections.get()).socket.close(code, reason)
                with self.assertRaisesRegex(Closed, "REMOVED spam"):
                    await until(agent, "reconnected")
                with self.assertRaisesRegex(Closed, "REMOVED spam"):
                    await agent.say_opus(b"\x18", 30)
            self.assertEqual(len(refusals), len(self.node.requests))

    async def test_gives_up_or_leaves_while_offline(self):
        for max_offline in 0.01, 600:
            async with connect(self.node.url, "room", reconnect=True, max_offline=max_offline) as agent:
                await (await self.node.connections.get()).socket.close(1000, "SERVER-SHUTDOWN")
                await until(agent, "reconnecting")
                if max_offline < 1:
                    with self.assertRaisesRegex(Closed, "SERVER-SHUTDOWN"):
                        await agent.mark()
            with self.assertRaises(Closed):
                await until(agent, "never")

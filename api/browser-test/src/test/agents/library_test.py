"""For AgentTest: what the Python library sends for each kind of input, against a mock node."""
import ctypes
import math
import unittest
from array import array

import websockets
from starling_agent import Closed, connect

TONE = array("h", (int(10000 * math.sin(i / 4)) for i in range(4800)))
FLOATS = [sample / 32768 for sample in TONE]


class LibraryTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.incoming: list[bytes] = []
        server = await self.enterAsyncContext(websockets.serve(self.node, "127.0.0.1", 0, subprotocols=["starling-agent"]))
        self.url = f"ws://127.0.0.1:{server.sockets[0].getsockname()[1]}"

    async def node(self, socket: "websockets.ServerConnection") -> None:
        """Collects audio until a mark, then sends `incoming` and closes."""
        await socket.recv()
        await socket.send('{"type": "connected", "connection_id": "A"}')
        self.sent = []
        while (message := await socket.recv())[0] == 1:
            self.sent.append(message)
        for frame in self.incoming:
            await socket.send(frame)
        await socket.close(4490, "DONE")

    async def say(self, pcm: object) -> list[bytes]:
        async with connect(self.url, "room") as agent:
            await agent.say(pcm)
            with self.assertRaisesRegex(Closed, "4490 DONE"):
                await agent.mark()
            with self.assertRaises(Closed):
                async for _ in agent:
                    pass
        return self.sent

    async def test_converts_by_item_type(self) -> None:
        expected = await self.say(TONE.tobytes())
        big_endian = (ctypes.c_int16.__ctype_be__ * len(TONE))(*TONE)
        column = memoryview(TONE.tobytes()).cast("h", (len(TONE), 1))
        for pcm in TONE, array("f", FLOATS), array("d", FLOATS), big_endian, column, list(TONE.tobytes()):
            self.assertTrue(expected == await self.say(pcm), repr(pcm)[:40])

    async def test_clips_floats(self) -> None:
        self.assertTrue(await self.say(array("h", [32767, -32768] * 480)) == await self.say(array("f", [1, -1.5] * 480)))

    async def test_refuses_what_would_be_noise(self) -> None:
        stereo = [memoryview(TONE.tobytes()).cast("h", shape) for shape in [(2400, 2), (2, 2400)]]
        for pcm in array("i", TONE), array("f", TONE), array("f", [0, math.nan]), *stereo:
            with self.assertRaisesRegex((TypeError, ValueError), "expected"):
                await self.say(pcm)

    async def test_warns_once_of_each_loss(self) -> None:
        self.incoming = [b"\1" + bytes(31) + b"\xff\xff"] * 1010
        with self.assertLogs("starling_agent") as logs:
            await self.say(b"RIFF")
        self.assertRegex("\n".join(logs.output), r"^.*WAV.*\n.*unread.*\n.*not valid Opus.*$")


unittest.main()

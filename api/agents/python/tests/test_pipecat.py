import asyncio
import json
import math
import time
from array import array

from loguru import logger
from mock_node import NodeTest
from pipecat.frames import frames
from pipecat.pipeline.pipeline import Pipeline
from pipecat.pipeline.worker import PipelineWorker
from pipecat.processors.frame_processor import FrameProcessor
from pipecat.workers.runner import WorkerRunner
from starling_agent import _frame, _opus, pipecat
from starling_agent.pipecat import StarlingParams, StarlingTransport

logger.remove()
ADA, BOB = "A" * 26, "B" * 26
TONE = array("h", (int(8000 * math.sin(i / 16)) for i in range(48000))).tobytes()


def speech(seconds):
    return frames.TTSAudioRawFrame(bytes(int(2 * 24000 * seconds)), 24000, 1)


class Bot(FrameProcessor):
    def __init__(self):
        super().__init__()
        self.frames = asyncio.Queue()

    async def process_frame(self, frame, direction):
        await super().process_frame(frame, direction)
        self.frames.put_nowait(frame)
        if isinstance(frame, frames.TextFrame):
            if frame.text == "throw":
                raise KeyError("a bug")
            await asyncio.Event().wait()
        await self.push_frame(frame, direction)

    async def next(self, kind, condition=lambda frame: True):
        while not (isinstance(frame := await self.frames.get(), kind) and condition(frame)):
            pass
        return frame


class PipecatTest(NodeTest):
    async def run_bot(self, **params):
        self.transport = StarlingTransport(self.node.url, "room", params=StarlingParams(audio_in_enabled=True, audio_out_enabled=True, **params))
        self.bot, self.events, self.errors = Bot(), asyncio.Queue(), []
        for name in pipecat._EVENTS:
            self.transport.add_event_handler(name, lambda _, *arguments, name=name: self.events.put_nowait((name, *arguments)))
        self.worker = PipelineWorker(Pipeline([self.transport.input(), self.bot, self.transport.output()]), enable_rtvi=False)
        self.worker.add_event_handler("on_pipeline_error", lambda _, frame: self.errors.append(frame))
        runner = WorkerRunner(handle_sigint=False)
        await runner.add_workers(self.worker)
        self.running = asyncio.create_task(runner.run())
        self.addAsyncCleanup(self.stop)

    async def start(self, **params):
        await self.run_bot(**params)
        self.assertEqual(("on_connected",), await self.events.get())
        return await self.node.connections.get()

    async def stop(self):
        await self.worker.cancel()
        await self.running

    async def event(self, name):
        while (event := await self.events.get())[0] != name:
            pass
        return event[1:]

    async def assert_ends(self, connection, error):
        await self.running
        await connection.ended.wait()
        await self.event("on_disconnected")
        self.assertRegex(self.errors[-1].error, error)

    async def test_mixes_speakers_and_fills_their_pauses(self):
        connection = await self.start()
        await connection.notify("connection.created", connection_id=ADA, client_id="ada")
        await connection.socket.send(b"\5" + ADA.encode() + b"\1")
        encoder = _opus("w")
        for start in range(0, len(TONE), 1920):
            for packet in encoder.encode(_frame(TONE[start:start + 1920], 48000)):
                for speaker in ADA, BOB:
                    await connection.socket.send(b"\1" + speaker.encode() + bytes(5) + bytes(packet))
        await connection.socket.send(b"\5" + ADA.encode() + b"\0")

        heard = array("h", (await self.bot.next(frames.UserAudioRawFrame, lambda frame: any(frame.audio))).audio)
        while any((frame := await self.bot.next(frames.UserAudioRawFrame)).audio):
            heard.frombytes(frame.audio)
        self.assertEqual(("ada", 16000), (frame.user_id, frame.sample_rate))
        self.assertAlmostEqual(16000, len(heard), delta=640)
        self.assertGreater(max(heard), 12000)

    async def test_paces_speech_and_clears_it_when_interrupted(self):
        connection = await self.start()
        start = time.monotonic()
        await self.worker.queue_frame(speech(100))
        while len(connection.audio) < 20:
            connection.heard.clear()
            await connection.heard.wait()
        await self.bot.broadcast_interruption()
        await connection.next(2)
        self.assertLess(0.02 * len(connection.audio), time.monotonic() - start + 0.25)

        before = len(connection.audio)
        await self.worker.stop_when_done()
        await connection.next(3)
        self.assertLessEqual(len(connection.audio), before + 2)

    async def test_says_all_before_it_leaves(self):
        connection = await self.start()
        await self.worker.queue_frames([speech(0.3), frames.TTSStoppedFrame(), frames.EndFrame()])
        await self.running
        await connection.ended.wait()
        self.assertIn(len(connection.audio), range(16, 19))
        self.assertEqual([], self.errors)

    async def test_exchanges_messages(self):
        connection = await self.start(label="#bot")
        for data in b"\xff", b"[1]", b"[" * 100_000, b'{"a": 1}':
            await connection.socket.send(b"\4" + ADA.encode() + b"\4#bot" + data)
        self.assertEqual(({"a": 1}, ADA), await self.event("on_app_message"))
        self.assertEqual({"a": 1}, (await self.bot.next(frames.InputTransportMessageFrame)).message)
        await self.worker.queue_frames([frames.OutputTransportMessageFrame("x" * 300_000), frames.OutputTransportMessageFrame({"b": 2})])
        self.assertEqual({"b": 2}, json.loads((await connection.next(4)).removeprefix(b"\4\4#bot")))

    async def test_keeps_participants_and_speech_across_a_reconnection(self):
        first = await self.start()
        await first.notify("connection.created", connection_id="C1", client_id="bot", data=[{"connection_id": ADA, "client_id": "ada"}])
        await first.notify("connection.created", connection_id=BOB, client_id="bob")
        self.assertEqual(["ada", "ada", "bob"], [(await self.event(name))[0]["id"] for name in ["on_first_participant_joined"] + 2 * ["on_client_connected"]])
        await self.worker.queue_frame(speech(100))
        await first.heard.wait()
        self.addCleanup(setattr, pipecat, "_REJOIN_SECONDS", pipecat._REJOIN_SECONDS)
        pipecat._REJOIN_SECONDS = 1
        self.node.greeting = {"connection_id": "C2", "client_id": "bot", "data": [{"connection_id": "C1", "client_id": "bot"},
                                                                                  {"connection_id": "A2", "client_id": "ada"}]}
        first.socket.transport.abort()

        self.assertGreater((await self.event("on_reconnected"))[0], 0)
        await (await self.node.connections.get()).heard.wait()
        self.assertEqual(("on_participant_left", {"connection_id": BOB, "id": "bob"}), (
            (left := await self.events.get())[0], {key: left[1][key] for key in ("connection_id", "id")}))
        self.assertEqual(["ada"], self.transport.get_participants())

    async def test_keeps_a_participant_who_comes_back(self):
        connection = await self.start(rejoin_timeout_secs=600)
        await connection.notify("connection.created", connection_id=ADA, client_id="ada")
        await connection.notify("connection.destroyed", connection_id=ADA, client_id="ada")
        await connection.notify("connection.created", connection_id="A2", client_id="ada")
        await connection.notify("connection.created", connection_id=BOB, client_id="bob")
        self.assertEqual(["ada", "bob"], [(await self.event("on_client_connected"))[0]["id"] for _ in range(2)])

        self.transport._params.rejoin_timeout_secs = self.transport._missing[ADA] = 0
        await connection.notify("connection.destroyed", connection_id=BOB, client_id="bob")
        self.assertEqual("bob", (await self.event("on_client_disconnected"))[0]["id"])
        self.assertEqual(["ada"], self.transport.get_participants())

    async def test_sends_messages_that_were_queued_before_it_joined(self):
        for kind in frames.OutputTransportMessageFrame, frames.OutputTransportMessageUrgentFrame:
            self.node.admits.clear()
            await self.run_bot(label="#bot")
            await self.worker.queue_frames([kind("early"), frames.EndFrame()])
            await self.bot.next(frames.EndFrame)
            self.node.admits.set()
            await self.running
            self.assertEqual(1, self.node.connections.qsize())
            self.assertEqual(b"\4\4#botearly", await self.node.connections.get_nowait().others.get())

    async def test_ends_when_a_processor_throws(self):
        connection = await self.start()
        await self.worker.queue_frame(frames.TextFrame("throw"))
        await self.assert_ends(connection, "the agent has ended: .*a bug")

    async def test_ends_when_the_pipeline_stalls(self):
        for more in [], [frames.EndFrame()]:
            connection = await self.start(stall_timeout_secs=600)
            await self.worker.queue_frames([frames.TextFrame("stall"), *more])
            await self.bot.next(frames.TextFrame)
            self.transport._params.stall_timeout_secs = 0.2
            await self.assert_ends(connection, "no frame has passed")

    async def test_ends_when_it_is_removed_or_refused(self):
        connection = await self.start()
        await connection.socket.close(1000, "REMOVED")
        await self.assert_ends(connection, "1000 REMOVED")
        self.assertFalse(self.errors[-1].exception.temporary)
        self.node.refusals = ["INVITATION-EXPIRED"]
        await self.run_bot()
        await self.running
        self.assertRegex(self.errors[-1].error, "4490 INVITATION-EXPIRED")

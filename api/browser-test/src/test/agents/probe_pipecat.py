"""For AgentFailoverTest: a Pipecat bot that answers loud audio with a tone, and speaks or is interrupted on request."""
import array
import asyncio
import math
import sys
import time

from loguru import logger
from pipecat.frames import frames
from pipecat.pipeline.pipeline import Pipeline
from pipecat.pipeline.worker import PipelineWorker
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor
from pipecat.workers.runner import WorkerRunner
from starling_agent.pipecat import StarlingParams, StarlingTransport

TONE = array.array("h", (int(10000 * math.sin(i / 4)) for i in range(10 * 24000))).tobytes()
transport = StarlingTransport(*sys.argv[1:], params=StarlingParams(audio_in_enabled=True, audio_out_enabled=True, label="#agent"))


class Bot(FrameProcessor):
    async def process_frame(self, frame: frames.Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        await self.push_frame(frame, direction)
        queued = transport.agent.queued_seconds if transport.agent else 0
        if isinstance(frame, frames.InputAudioRawFrame) and max(array.array("h", frame.audio)) > 1000 and queued < 0.04:
            await self.push_frame(frames.TTSAudioRawFrame(TONE[:2880], 24000, 1))
        elif isinstance(frame, frames.InputTransportMessageFrame):
            await self.push_frame(frames.OutputTransportMessageUrgentFrame({"at": 1000 * time.time(), "dropped": 1000 * queued}))
            await (self.push_frame(frames.TTSAudioRawFrame(TONE, 24000, 1)) if frame.message["speak"] else self.broadcast_interruption())


async def main() -> None:
    logger.remove()
    logger.add(sys.stdout, level="ERROR")
    transport.add_event_handler("on_connected", lambda _: print(transport.agent.connection_id, flush=True))
    runner = WorkerRunner()
    await runner.add_workers(PipelineWorker(Pipeline([transport.input(), Bot(), transport.output()]), enable_rtvi=False, idle_timeout_secs=None))
    await runner.run()

asyncio.run(main())

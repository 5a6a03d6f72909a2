"""A Pipecat bot that repeats what it has understood. Put a language model in the place of Answer."""

import asyncio

import models
from pipecat.audio.vad.silero import SileroVADAnalyzer
from pipecat.frames.frames import Frame, TranscriptionFrame, TTSSpeakFrame, VADUserStartedSpeakingFrame
from pipecat.pipeline.pipeline import Pipeline
from pipecat.pipeline.worker import PipelineWorker
from pipecat.processors.audio.vad_processor import VADProcessor
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor
from pipecat.services.piper.tts import PiperTTSService
from pipecat.services.whisper.stt import WhisperSTTService
from pipecat.workers.runner import WorkerRunner
from starling_agent import Closed
from starling_agent.pipecat import StarlingParams, StarlingTransport

WHISPER, VOICE = models.whisper(), models.voice()


class Answer(FrameProcessor):
    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        await self.push_frame(frame, direction)
        if isinstance(frame, VADUserStartedSpeakingFrame):
            await self.broadcast_interruption()
        elif isinstance(frame, TranscriptionFrame):
            print("Heard:", frame.text.strip(), flush=True)
            await self.push_frame(TTSSpeakFrame(f"You said: {frame.text}"))


async def run(url: str, channel: str, token: str) -> None:
    """Raises Closed if the node has refused or ended the connection."""
    transport = StarlingTransport(url, channel, token, StarlingParams(audio_in_enabled=True, audio_out_enabled=True))
    # Loading a model would block the agents of other channels.
    stt = await asyncio.to_thread(WhisperSTTService, device="cpu", compute_type="int8", settings=WhisperSTTService.Settings(model=str(WHISPER)))
    tts = await asyncio.to_thread(PiperTTSService, download_dir=VOICE.parent, settings=PiperTTSService.Settings(voice=VOICE.stem))
    pipeline = Pipeline([transport.input(), VADProcessor(vad_analyzer=SileroVADAnalyzer()), stt, Answer(), tts, transport.output()])
    runner = WorkerRunner(handle_sigint=False)
    worker = PipelineWorker(pipeline, idle_timeout_secs=None)
    errors: list[Exception | None] = []
    worker.add_event_handler("on_pipeline_error", lambda _, frame: errors.append(frame.exception))
    await runner.add_workers(worker)
    await runner.run()
    for error in errors:
        if isinstance(error, Closed):
            raise error

"""A Pipecat transport. See docs/pipecat.md."""

import asyncio
import contextlib
import functools
import json
import math
import time
from collections.abc import Sequence
from dataclasses import dataclass
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, Literal

from loguru import logger
from pipecat.audio.utils import mix_audio
from pipecat.frames import frames
from pipecat.processors.frame_processor import FrameDirection
from pipecat.transports.base_input import BaseInputTransport
from pipecat.transports.base_output import BaseOutputTransport
from pipecat.transports.base_transport import BaseTransport, TransportParams

from . import Agent, Closed, connect

_EVENTS = ("on_connected", "on_disconnected", "on_reconnecting", "on_reconnected", "on_client_connected", "on_client_disconnected",
           "on_first_participant_joined", "on_participant_joined", "on_participant_left", "on_app_message")
_TICK_SECONDS = 0.1
_REJOIN_SECONDS = 15  # for participants who lost the same node as the agent
_OFFLINE_SECONDS = 5  # how long a frame waits for a connection; Pipecat gives up a transport that blocks for long
_MAX_MESSAGE_BYTES = 255 << 10  # a larger one would end the connection


class StarlingParams(TransportParams):
    """`label` is the data channel for messages. A stall of `stall_timeout_secs` ends the bot, and so does an uncaught exception with `end_on_error`."""

    audio_in_channels: Literal[1] = 1
    audio_out_channels: Literal[1] = 1
    audio_out_10ms_chunks: int = 2  # one Opus packet
    audio_out_end_silence_secs: int = 0
    label: str | None = None
    stall_timeout_secs: float = 60
    end_on_error: bool = True
    rejoin_timeout_secs: float = 5  # how long a departure is held back


@dataclass
class StarlingInputTransportMessageFrame(frames.InputTransportMessageFrame):
    participant_id: str | None = None


@dataclass
class _ProbeFrame(frames.ControlFrame):
    """Goes from the input to the output, unless the pipeline has stalled."""


class StarlingTransport(BaseTransport):
    """Joins a channel while its pipeline runs. Further arguments are those of `starling_agent.connect`."""

    def __init__(self, url: str | Sequence[str], channel: str, token: str | None = None, params: StarlingParams | None = None, *,
                 input_name: str | None = None, output_name: str | None = None, **options: Any) -> None:
        super().__init__(input_name=input_name, output_name=output_name)
        self._params = params or StarlingParams()
        self._connect = functools.partial(connect, url, channel, token, labels=filter(None, [self._params.label]), **{"reconnect": True, **options})
        self._input, self._output = _Input(self, self._params, input_name), _Output(self, self._params, output_name)
        self.agent: Agent | None = None
        self._online = asyncio.Event()
        self._opened = asyncio.Event()  # the first connection has succeeded or failed
        self._task: asyncio.Task[None] | None = None
        self._connections: dict[str, dict[str, Any]] = {}  # the participant of each connection
        self._missing: dict[str, float] = {}  # connections that have ended or that the new node has not listed, and when they count as gone
        self._had_participant = False
        for event in _EVENTS:
            self._register_event_handler(event)

    def input(self) -> BaseInputTransport:
        return self._input

    def output(self) -> BaseOutputTransport:
        return self._output

    def get_client_id(self, client: Any) -> str:
        return str(client["id"])

    def get_participants(self) -> list[str]:
        return list(dict.fromkeys(participant["id"] for participant in self._connections.values()))

    async def _run(self) -> None:
        try:
            async with self._connect(sample_rate=self._output.sample_rate or 48000, receive_rate=self._input.sample_rate) as self.agent:
                self._opened.set()
                self._online.set()
                await self._call_event_handler("on_connected")
                await self._input.push_frame(frames.BotConnectedFrame())
                async with asyncio.TaskGroup() as tasks:
                    tasks.create_task(self._tick())
                    async for event in self.agent:
                        await self._on_event(event, self.agent)
        except Exception as errors:
            error = errors.exceptions[0] if isinstance(errors, ExceptionGroup) else errors
            await self._input.push_error(f"the agent has ended: {error}", error)
            await self._input.push_frame(frames.CancelWorkerFrame(reason=str(error)), FrameDirection.UPSTREAM)
            if self._input.is_ending:  # while an EndFrame is under way, the worker takes no further frame
                await self._input.push_frame(frames.CancelFrame(reason=str(error)))
        finally:
            self._opened.set()
            self._online.clear()
            if self.agent:
                self.agent = None
                await self._call_event_handler("on_disconnected")

    async def _leave(self) -> None:
        if self._task and self._task.cancel():
            await asyncio.wait([self._task])

    async def _tick(self) -> None:
        while True:
            await asyncio.sleep(_TICK_SECONDS)
            await self._input.tick()
            if self._input.error:
                raise self._input.error
            if time.monotonic() - self._output.progress > self._params.stall_timeout_secs:
                raise TimeoutError(f"no frame has passed the pipeline for {self._params.stall_timeout_secs} s (see stall_timeout_secs)")
            for connection in [each for each, deadline in self._missing.items() if self._online.is_set() and deadline < time.monotonic()]:
                await self._remove(connection)

    async def _on_event(self, event: SimpleNamespace, agent: Agent) -> None:
        match vars(event):
            case {"type": "audio" | "speaking"}:
                await self._input.hear(event, self._participant_id(event.speaker))
            case {"type": "message"}:
                with contextlib.suppress(ValueError, RecursionError):
                    if isinstance(message := json.loads(event.data), dict):
                        sender = self._participant_id(event.sender)
                        await self._input.broadcast_frame(StarlingInputTransportMessageFrame, message=message, participant_id=sender)
                        await self._call_event_handler("on_app_message", message, sender)
            case {"event_type": "connection.created"} as fields:
                for entry in [*fields.get("data", []), fields]:
                    if entry.get("connection_id", agent.connection_id) != agent.connection_id and entry.get("client_id") != agent.client_id:
                        await self._add(entry)
            case {"event_type": "connection.destroyed", "connection_id": connection} if connection in self._connections:
                # The event does not say whether the person has left, or has lost a node and will reconnect.
                self._missing[connection] = time.monotonic() + self._params.rejoin_timeout_secs
                self._input.speaking.discard(connection)
            case {"type": "reconnecting"}:
                self._online.clear()
                self._input.speaking.clear()
                await self._call_event_handler("on_reconnecting", event.reason)
            case {"type": "reconnected"}:
                self._missing = dict.fromkeys(self._connections, time.monotonic() + _REJOIN_SECONDS)
                self._online.set()
                await self._call_event_handler("on_reconnected", event.unplayed_ms)

    def _participant_id(self, connection: str) -> str:
        return str(self._connections.get(connection, {}).get("id", connection))

    async def _add(self, entry: dict[str, Any]) -> None:
        participant = {**entry, "id": entry.get("client_id", entry["connection_id"])}
        participant.pop("data", None)
        is_new = participant["id"] not in self.get_participants()
        self._connections[entry["connection_id"]] = participant
        self._missing.pop(entry["connection_id"], None)
        if is_new:
            is_first, self._had_participant = not self._had_participant, True
            for event in ["on_first_participant_joined"] * is_first + ["on_participant_joined", "on_client_connected"]:
                await self._call_event_handler(event, participant)
            await self._input.push_frame(frames.ClientConnectedFrame())

    async def _remove(self, connection: str) -> None:
        self._missing.pop(connection, None)
        self._input.speaking.discard(connection)
        if (participant := self._connections.pop(connection, None)) and participant["id"] not in self.get_participants():
            await self._call_event_handler("on_participant_left", participant, "disconnected")
            await self._call_event_handler("on_client_disconnected", participant)


class _Input(BaseInputTransport):
    """Mixes the participants, because Pipecat's speech detection and recognition take one stream."""

    def __init__(self, transport: StarlingTransport, params: StarlingParams, name: str | None) -> None:
        super().__init__(params, name=name)
        self._transport, self._speaker, self._ticks, self._has_audio, self.is_ending = transport, "", 0, False, False
        self._buffers: dict[str, bytearray] = {}
        self.speaking: set[str] = set()
        self.error: Exception | None = None

    async def start(self, frame: frames.StartFrame) -> None:
        await super().start(frame)
        await self.set_transport_ready(frame)
        await self.push_frame(_ProbeFrame())
        self._transport._task = self._transport._task or self.create_task(self._transport._run())

    async def cleanup(self) -> None:
        await self._transport._leave()
        await super().cleanup()  # type: ignore[no-untyped-call]
        await self._transport.cleanup()  # type: ignore[no-untyped-call]

    async def process_frame(self, frame: frames.Frame, direction: FrameDirection) -> None:
        self.is_ending |= isinstance(frame, frames.EndFrame)
        # Pipecat reports an uncaught exception with this text. Services report the errors that they recover from with other texts.
        if isinstance(frame, frames.ErrorFrame) and frame.error.startswith("Error processing frame") and self._transport._params.end_on_error:
            self.error = frame.exception
        await super().process_frame(frame, direction)
        if isinstance(frame, frames.CancelFrame):
            await self._transport._leave()

    async def hear(self, event: SimpleNamespace, participant: str) -> None:
        if event.type == "speaking":
            (self.speaking.add if event.speaking else self.speaking.discard)(event.speaker)
            self._speaker = participant if event.speaking else self._speaker
            return
        self._buffers.setdefault(event.speaker, bytearray()).extend(event.pcm)
        if len(self._buffers[event.speaker]) > 2 * self.sample_rate * 0.06:  # whoever is 60 ms behind has paused
            self._buffers = {speaker: pcm for speaker, pcm in self._buffers.items() if pcm}
        if size := min(map(len, self._buffers.values())):
            await self._push(functools.reduce(mix_audio, [bytes(pcm[:size]) for pcm in self._buffers.values()]), self._speaker or participant)
            self._buffers = {speaker: pcm[size:] for speaker, pcm in self._buffers.items()}
            self._has_audio = True

    async def tick(self) -> None:
        """Fills the pauses of muted and DTX senders with silence, by which services end a turn."""
        if not (self._has_audio or self.speaking):
            await self._push(bytes(2 * int(self.sample_rate * _TICK_SECONDS)), self._speaker)
        self._has_audio, self._ticks = False, self._ticks + 1
        if self._ticks % 5 == 0 and not self.is_ending:
            await self.push_frame(_ProbeFrame())

    async def _push(self, pcm: bytes, participant: str) -> None:
        if not self.is_ending:
            await self.push_audio_frame(frames.UserAudioRawFrame(user_id=participant, audio=pcm, sample_rate=self.sample_rate, num_channels=1))


class _Output(BaseOutputTransport):
    def __init__(self, transport: StarlingTransport, params: StarlingParams, name: str | None) -> None:
        super().__init__(params, name=name)
        self._transport, self._interruptions, self._is_interruptible = transport, 0, True
        self.progress = math.inf  # a pipeline that has never passed a probe may be dropping it, or have no output

    async def start(self, frame: frames.StartFrame) -> None:
        await super().start(frame)
        await self.set_transport_ready(frame)

    async def stop(self, frame: frames.EndFrame) -> None:
        await super().stop(frame)
        if agent := self._transport.agent:
            with contextlib.suppress(Closed, TimeoutError):
                await asyncio.wait_for(agent.mark(), 2)
        await self._transport._leave()

    async def process_frame(self, frame: frames.Frame, direction: FrameDirection) -> None:
        if isinstance(frame, _ProbeFrame):
            self.progress = time.monotonic()
            return
        await super().process_frame(frame, direction)
        if isinstance(frame, frames.InterruptionFrame) and self._is_interruptible and (agent := self._transport.agent):
            self._interruptions += 1
            with contextlib.suppress(Closed, TimeoutError):
                await asyncio.wait_for(agent.clear(), _TICK_SECONDS)  # a failed node must not hold up the pipeline

    async def push_frame(self, frame: frames.Frame, direction: FrameDirection = FrameDirection.DOWNSTREAM) -> None:
        if isinstance(frame, frames.TTSStoppedFrame) and (agent := self._transport.agent) and agent.queued_seconds:
            with contextlib.suppress(Closed):
                await agent.say(bytes(2 * (self.sample_rate * 30 // 1000)))  # pushes the end out of resampler and encoder
        await super().push_frame(frame, direction)

    async def write_frame(self, frame: frames.Frame) -> bool:
        with contextlib.suppress(Closed):
            if isinstance(frame, frames.OutputAudioRawFrame):
                return await self._write_audio(frame)
            if isinstance(frame, frames.OutputTransportMessageFrame | frames.OutputTransportMessageUrgentFrame) and (label := self._transport._params.label):
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(self._transport._opened.wait(), _OFFLINE_SECONDS)
                if not (agent := self._transport.agent):
                    logger.warning(f"{self}: dropping a message, because the agent is not connected")
                    return False
                data = (frame.message if isinstance(frame.message, str) else json.dumps(frame.message)).encode()
                if len(data) <= _MAX_MESSAGE_BYTES:
                    return await agent.send(label, data)
                logger.warning(f"{self}: dropping a message of {len(data)} bytes (expected: at most {_MAX_MESSAGE_BYTES})")
        return False

    if not TYPE_CHECKING and not hasattr(BaseOutputTransport, "write_frame"):  # before Pipecat 1.19
        write_audio_frame = send_message = write_frame

    async def _write_audio(self, frame: frames.OutputAudioRawFrame) -> bool:
        """Pauses while the agent reconnects, but not for so long that Pipecat gives the transport up."""
        interruptions = self._interruptions
        # Speech services hold frames back while the bot speaks. A mixer also writes when the pipeline has stalled.
        if self.progress < math.inf and (isinstance(frame, frames.TTSAudioRawFrame) or not self._params.audio_out_mixer):
            self.progress = time.monotonic()
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self._transport._online.wait(), _OFFLINE_SECONDS)
        if not (agent := self._transport.agent) or interruptions != self._interruptions:
            return False
        self._is_interruptible = frame.interruptible
        await agent.say(frame.audio)
        # The node's queue bridges a busy event loop. A mixer never lets it run empty, so there it would delay every reply.
        await asyncio.sleep(agent.queued_seconds - (0.04 if self._params.audio_out_mixer else 0.2))
        return True

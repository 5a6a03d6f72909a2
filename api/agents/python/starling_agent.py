"""Joins a Starling call, and listens and speaks in 16-bit mono PCM. See docs/agents.md."""

import asyncio
import collections
import contextlib
import functools
import itertools
import json
import logging
import math
import struct
from types import SimpleNamespace

import av
import websockets

_AUDIO, _CLEAR, _MARK, _MESSAGE, _SPEAKING = range(1, 6)
_LIVE = 0x80
_ID_END = 27
_OPUS_RATE = 48000
_FRAME_BYTES = 1920  # 20 ms
_MAX_AUDIO_EVENTS = 1000
_MAX_EVENTS = 10_000
_MAX_SECONDS = 120  # what a node queues
_MAX_DECODERS = 500
_MAX_FLOAT = 8  # mixing overshoots 1 and is clipped; a larger sample has another scale
_MAX_CHANNELS = 8
_FILE_MAGICS = (b"RIFF", b"OggS", b"fLaC", b"ID3\x03", b"ID3\x04")


class Closed(Exception):
    """The node has refused or ended the connection."""

    def __init__(self, code, reason):
        super().__init__(f"connection closed: {code} {reason}")
        self.code, self.reason = code, reason


@contextlib.asynccontextmanager
async def connect(url, channel, token=None, *, sample_rate=48000, labels=(), **fields):
    """Joins a channel. `labels` are the data channels to use; further arguments are sent as fields of `connect`."""
    request = {"type": "connect", "role": "sendrecv", "channel_id": channel, "sora_client": "Starling Agent Python",
               "data_channels": [{"label": label, "direction": "sendrecv"} for label in labels], **fields}
    if token:
        request["metadata"] = {**request.get("metadata", {}), "access_token": token}
    while True:
        async with websockets.connect(url, subprotocols=["starling-agent"], open_timeout=30, max_size=4 << 20) as socket:
            if not socket.subprotocol:
                raise Closed(1002, f"{url} knows no agents: upgrade the node")
            try:
                await socket.send(json.dumps(request))
                answer = json.loads(await socket.recv())
            except websockets.ConnectionClosed:
                raise Closed(socket.close_code, socket.close_reason) from None
            if answer["type"] == "redirect":
                if request.get("redirect") or (url.startswith("wss:") and not answer["location"].startswith("wss:")):
                    raise Closed(1002, f"redirect to {answer['location']} (expected: only one, which keeps wss://); check cluster_signaling_url")
                url, request["redirect"] = answer["location"], True
                continue
            try:
                yield Agent(socket, answer["connection_id"], sample_rate)
            finally:
                with contextlib.suppress(websockets.ConnectionClosed):
                    await socket.send('{"type":"disconnect"}')
            return


def _opus(mode):
    codec = av.CodecContext.create("libopus", mode)
    codec.sample_rate, codec.layout, codec.format = _OPUS_RATE, "mono", "s16"
    if mode == "w":
        codec.bit_rate, codec.options = 32000, {"application": "voip"}
    return codec


def _frame(pcm, rate):
    frame = av.AudioFrame(format="s16", layout="mono", samples=len(pcm) // 2)
    frame.planes[0].update(pcm)
    frame.sample_rate = rate
    return frame


def _pcm(frames):
    return b"".join(bytes(frame.planes[0])[:2 * frame.samples] for frame in frames)


def _to_s16le(pcm: object) -> bytes:
    """Converts an array by its item type. Bytes have no type, and are taken as they are."""
    try:
        view = memoryview(pcm)
    except TypeError:
        return bytes(pcm)
    if view.itemsize == 1:
        return view.tobytes()
    order, kind = view.format[:-1], view.format[-1]
    if kind not in "hHefd":
        raise TypeError(f"samples of type {getattr(pcm, 'dtype', view.format)} (expected: int16 or float); convert them first")
    axes = [size for size in view.shape if size > 1]
    if len(axes) > 1 and (axes[0] == 2 or axes[-1] <= _MAX_CHANNELS):
        raise ValueError(f"audio of shape {view.shape} (expected: mono); average the channels first")
    samples = struct.unpack(f"{order}{view.nbytes // view.itemsize}{kind.lower()}", view.tobytes())
    if kind in "efd":
        for sample in samples:
            if not abs(sample) <= _MAX_FLOAT:
                raise ValueError(f"float sample {sample} (expected: -1 to 1); scale the audio, or pass it as int16")
        samples = [max(-32768, min(32767, round(sample * 32768))) for sample in samples]
    return struct.pack(f"<{len(samples)}h", *samples)


class Agent:
    """Iterate over it for events. The iteration and all methods raise Closed when the connection has ended."""

    def __init__(self, socket, connection_id, sample_rate):
        self.connection_id = connection_id
        self._socket = socket
        self._rate = sample_rate
        self._decoder = functools.lru_cache(_MAX_DECODERS)(
            lambda speaker: (_opus("r"), av.AudioResampler("s16", "mono", sample_rate)))
        self._events = collections.deque(maxlen=_MAX_EVENTS)
        self._arrived = asyncio.Event()
        self._ids = itertools.count(1)
        self._replies = {}
        self._clears = collections.deque()
        self._warn_once = functools.cache(logging.getLogger(__name__).warning)
        self._reset()
        self._reader = asyncio.create_task(self._read())

    def _reset(self):
        self._encoder = _opus("w")
        self._resampler = av.AudioResampler("s16", "mono", _OPUS_RATE)
        self._odd_byte = b""
        self._unsent = bytearray()

    async def say(self, pcm, *, live=False):
        """Queues mono PCM: 16-bit bytes, or an array of int16 or of floats from -1 to 1. Set `live` if it is produced in real time."""
        pcm = self._odd_byte + _to_s16le(pcm)
        if pcm.startswith(_FILE_MAGICS):
            self._warn_once("say() got a WAV, Ogg, FLAC or MP3 file (expected: raw PCM); decode it first")
        if (seconds := len(pcm) / 2 / self._rate) > _MAX_SECONDS:
            raise ValueError(f"{seconds} s of audio (expected: at most {_MAX_SECONDS}); await mark() between parts")
        whole = len(pcm) & ~1
        self._odd_byte = pcm[whole:]
        if whole:
            self._unsent += _pcm(self._resampler.resample(_frame(pcm[:whole], self._rate)))
        while len(self._unsent) >= _FRAME_BYTES:
            frame = self._unsent[:_FRAME_BYTES]
            del self._unsent[:_FRAME_BYTES]
            samples = memoryview(frame).cast("h")
            rms = math.hypot(*samples) / math.sqrt(len(samples)) / 32768
            for packet in self._encoder.encode(_frame(frame, _OPUS_RATE)):
                await self.say_opus(bytes(packet), round(-20 * math.log10(rms)) if rms else 127, live=live)

    async def say_opus(self, packet, level, *, live=False):
        """Queues one Opus packet. `level` is in -dBov, from 0 (loudest) to 127."""
        await self._send(bytes([_AUDIO, min(level, 127) | (_LIVE if live else 0)]) + packet)

    async def mark(self):
        """Ends an utterance. Returns True when it has been played, or False if it was cleared, muted or partly skipped."""
        await self.say(bytes(len(self._odd_byte) + 2 * (self._rate * 30 // 1000)))  # pushes the end out of resampler and encoder
        number = next(self._ids)
        return await self._ask(number, struct.pack(">BI", _MARK, number))

    async def clear(self):
        """Stops speaking. Returns the milliseconds of audio that were dropped."""
        unsent_ms = 20 * len(self._unsent) // _FRAME_BYTES
        self._reset()
        self._clears.append(next(self._ids))
        return unsent_ms + await self._ask(self._clears[-1], bytes([_CLEAR]))

    async def send(self, label, data):
        """Sends a string or bytes on a data channel."""
        name = label.encode()
        await self._send(bytes([_MESSAGE, len(name)]) + name + (data.encode() if isinstance(data, str) else data))

    async def call(self, method, params=None):
        """Calls a JSON-RPC method, such as starling/Choose."""
        number = next(self._ids)
        reply = await self._ask(number, json.dumps({"jsonrpc": "2.0", "id": number, "method": method, "params": params}))
        if "error" in reply:
            raise RuntimeError(f"{method}: {reply['error']['message']}")
        return reply["result"]

    async def __aiter__(self):
        while self._events or not self._reader.done():
            if not self._events:
                self._arrived.clear()
                await self._arrived.wait()
                continue
            event = SimpleNamespace(**self._events.popleft())
            if event.type == "audio":
                decoder, resampler = self._decoder(event.speaker)
                try:
                    event.pcm = b"".join(_pcm(resampler.resample(frame)) for frame in decoder.decode(av.Packet(event.opus)))
                except av.FFmpegError:
                    self._warn_once("dropping audio that is not valid Opus; check whether a participant encrypts it")
                    continue  # no participant may end the agent by sending a damaged packet
            yield event
        raise self._closed()

    def _closed(self):
        return Closed(self._socket.close_code, self._socket.close_reason)

    async def _send(self, message):
        try:
            await self._socket.send(message)
        except websockets.ConnectionClosed:
            raise self._closed() from None

    async def _ask(self, number, message):
        reply = self._replies[number] = asyncio.get_running_loop().create_future()
        try:
            await self._send(message)
            await asyncio.wait([reply, self._reader], return_when=asyncio.FIRST_COMPLETED)
        finally:
            del self._replies[number]
        if not reply.done():
            raise self._closed()
        return reply.result()

    def _resolve(self, number, value):
        if number in self._replies:
            self._replies[number].set_result(value)

    async def _read(self):
        with contextlib.suppress(websockets.ConnectionClosed):
            async for message in self._socket:
                if len(self._events) >= _MAX_AUDIO_EVENTS:
                    self._warn_once(f"dropping incoming audio: {_MAX_AUDIO_EVENTS} events are unread; iterate faster, or use the role sendonly")
                if isinstance(message, bytes):
                    self._on_binary(message)
                elif "jsonrpc" in (fields := json.loads(message)):
                    self._resolve(fields["id"], fields)
                else:
                    self._events.append(fields)
                self._arrived.set()
        self._arrived.set()

    def _on_binary(self, frame):
        kind, sender, body = frame[0], frame[1:_ID_END].decode("latin-1"), frame[_ID_END:]
        if kind == _CLEAR:
            self._resolve(self._clears.popleft(), int.from_bytes(frame[1:5]))
        elif kind == _MARK:
            self._resolve(*struct.unpack_from(">I?", frame, 1))
        elif kind == _SPEAKING:
            self._events.append(dict(type="speaking", speaker=sender, speaking=body[0] == 1))
        elif kind == _MESSAGE:
            self._events.append(dict(type="message", sender=sender, label=body[1:1 + body[0]].decode(), data=body[1 + body[0]:]))
        elif kind == _AUDIO and len(self._events) < _MAX_AUDIO_EVENTS:
            self._events.append(dict(type="audio", speaker=sender, timestamp=int.from_bytes(body[:4]), level=body[4], opus=body[5:]))

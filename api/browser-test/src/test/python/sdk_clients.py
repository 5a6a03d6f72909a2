"""The client matrix's native engine: Sora's Python SDK, which contains the C++ SDK and libwebrtc.

It has the methods of clients.mjs, and takes commands as driver.mjs does: one JSON object per line.
"""

import faulthandler
import json
import os
import re
import sys
import threading
import time
import traceback
from importlib.metadata import version
from typing import Any

import numpy
from sora_sdk import (Sora, SoraMediaTrack, SoraSignalingDirection, SoraSignalingErrorCode, SoraSignalingType, SoraVideoCodecImplementation,
                      create_video_codec_preference_from_implementation, get_video_codec_capability)

Json = dict[str, Any]

SAMPLE_RATE = 48_000
TICK_SECONDS = 0.02
# One tick of 400 Hz.
TONE = (8000 * numpy.sin(numpy.arange(SAMPLE_RATE * TICK_SECONDS) * 2 * numpy.pi / 120)).astype(numpy.int16).reshape(-1, 1)


def wait_for(event: threading.Event, what: str) -> None:
    if not event.wait(120):
        raise TimeoutError(f'{what} did not come within 120 s')


def create_sora() -> Sora:
    """The SDK has H.264 only if the environment variable OPENH264 names that library."""
    library = os.environ.get('OPENH264')
    if not library:
        return Sora()
    capability = get_video_codec_capability(library)
    preference = create_video_codec_preference_from_implementation(capability, SoraVideoCodecImplementation.INTERNAL)
    preference.merge(create_video_codec_preference_from_implementation(capability, SoraVideoCodecImplementation.CISCO_OPENH264))
    return Sora(library, preference)


class Client:
    def __init__(self, url: str, connect: Json, video: Json) -> None:
        self.id = ''
        self.sdp = ''
        self.observed: Json = {'tracks': [], 'switched': False, 'offers': 0, 'worstNetwork': 0, 'messages': 0, 'messageBreaks': 0}
        self.last_number: int | None = None
        self.received: dict[str, Json] = {}
        self.counters: dict[int, Json] = {}
        self.settled = threading.Event()
        self.ended = threading.Event()
        # get_stats() crashes the process while the SDK destroys its peer connection. These two keep them apart.
        self.lock = threading.Lock()
        self.closing = False
        # Clients do not share an instance: some of its calls hold the GIL and wait for a thread on which another client's callback needs it.
        self.sora = create_sora()
        fields = dict(connect)
        codec = fields.pop('video')
        sends = connect['role'] != 'recvonly'
        self.microphone = self.sora.create_audio_source(1, SAMPLE_RATE) if sends else None
        self.camera = self.sora.create_video_source() if sends and codec is not False else None
        self.connection = self.sora.create_connection(
            signaling_urls=[url], audio_source=self.microphone, video_source=self.camera, video=codec is not False,
            insecure=True,  # the tests' certificates are self-signed
            **{f'video_{name}': value for name, value in (codec or {}).items()}, **fields)
        self.connection.on_signaling_message = self.on_signaling_message
        self.connection.on_notify = self.on_notify
        self.connection.on_switched = self.on_switched
        self.connection.on_message = self.on_message
        self.connection.on_track = self.on_track
        self.connection.on_ws_close = self.on_ws_close
        self.connection.on_disconnect = self.on_disconnect
        self.connection.connect()
        threading.Thread(target=self.capture, kwargs=video, daemon=True).start()
        for channel in connect.get('data_channels', []):
            threading.Thread(target=self.send_numbers, args=[channel['label']], daemon=True).start()

    def on_signaling_message(self, _type: SoraSignalingType, _direction: SoraSignalingDirection, text: str) -> None:
        message = json.loads(text)
        if message['type'] in ('offer', 're-offer'):
            self.id = self.id or message['connection_id']
            self.sdp = message['sdp']
            self.observed['offers'] += message['type'] == 're-offer'
        elif message['type'] == 'close':
            self.stop_reports()

    def on_notify(self, text: str) -> None:
        message = json.loads(text)
        self.observed['worstNetwork'] = max(self.observed['worstNetwork'], message.get('unstable_level', 0))
        if message['event_type'] == 'connection.created' and message['connection_id'] == self.id:
            self.settled.set()

    def on_switched(self, _text: str) -> None:
        self.observed['switched'] = True

    def on_message(self, _label: str, data: bytes) -> None:
        self.observed['messages'] += 1
        self.observed['messageBreaks'] += self.last_number not in (None, int(data) - 1)
        self.last_number = int(data)

    def send_numbers(self, label: str) -> None:
        number = 0
        while not self.ended.wait(0.05):
            with self.lock:
                if self.observed['switched'] and not self.closing:
                    number += self.connection.send_data_channel(label, str(number).encode())

    def on_track(self, track: SoraMediaTrack) -> None:
        self.observed['tracks'].append(track.id)

    def on_ws_close(self, code: int, reason: str) -> None:
        if reason != 'SELF-CLOSED':
            self.observed['closeFrame'] = f'{code} {reason}'
            self.stop_reports()

    def stop_reports(self) -> None:
        with self.lock:
            self.closing = True

    def on_disconnect(self, code: SoraSignalingErrorCode, message: str) -> None:
        self.observed['ended'] = f'{code.name} {message}'
        self.ended.set()
        self.settled.set()

    def capture(self, width: int, height: int, fps: int, noise: int) -> None:
        frame = numpy.zeros((height, width, 3), numpy.uint8)
        random = numpy.random.default_rng(1)
        audio_due = video_due = time.monotonic()
        while self.microphone and not self.ended.is_set():
            now = time.monotonic()
            audio_due = max(audio_due, now - 0.2)
            while audio_due <= now:
                self.microphone.on_data(TONE)
                audio_due += TICK_SECONDS
            if self.camera and video_due <= now:
                frame[:noise, :noise] = random.integers(256, size=(noise, noise, 3))
                self.camera.on_captured(frame)
                video_due = max(video_due + 1 / fps, now)
            time.sleep(TICK_SECONDS)

    def report(self, detailed: bool) -> Json:
        with self.lock:
            stats = {} if self.closing else {each['id']: each for each in json.loads(self.connection.get_stats())}
            sdp = self.sdp
            sections = sdp.split('\nm=')[1:]
            senders = {int(ssrc): sender for section in sections for sender in re.findall(r'a=msid:(\S+)', section)
                       for ssrc in re.findall(r'a=ssrc:(\d+)', section)}
            inbound = [each for each in stats.values() if each['type'] == 'inbound-rtp' and each['ssrc'] in senders]
            self.count_decoded(inbound, senders)
        if not stats:
            wait_for(self.ended, 'the disconnect')
            return self.observed
        transport = next(each for each in stats.values() if each['type'] == 'transport')
        pair = stats.get(transport.get('selectedCandidatePairId'), {})
        local, remote = (stats.get(pair.get(end), {}) for end in ('localCandidateId', 'remoteCandidateId'))
        path = {'local': local.get('relatedAddress', local.get('address')), 'turn': local.get('relayProtocol'), 'remote': remote.get('address')}
        return {**self.observed, 'received': self.received, 'ice': transport['iceState'], 'ufrag': re.findall(r'a=ice-ufrag:(\S+)', sdp)[0],
                'path': {name: value for name, value in path.items() if value}, 'sections': len(sections), 'ssrcs': list(senders),
                'streams': detailed and {f"{senders[each['ssrc']]} {each['kind']}": each for each in inbound}}

    def count_decoded(self, inbound: list[Json], senders: dict[int, str]) -> None:
        """Adds what was decoded since the last call to `received`. The SDK's own counters restart with each new SSRC or decoder."""
        for stream in inbound:
            total = self.received.setdefault(senders[stream['ssrc']], {'frames': 0, 'samples': 0, 'energy': 0})
            counters = {'frames': stream.get('framesDecoded', 0), 'energy': stream.get('totalAudioEnergy', 0),
                        'samples': stream.get('totalSamplesReceived', 0) - stream.get('concealedSamples', 0)}
            for name, value in counters.items():
                total[name] += max(0, value - self.counters.get(stream['ssrc'], {}).get(name, 0))
            self.counters[stream['ssrc']] = counters
            if 'frameWidth' in stream:
                total['width'] = stream['frameWidth']

    def leave(self) -> None:
        self.stop_reports()
        self.connection.disconnect()


clients: dict[str, Client] = {}
output_lock = threading.Lock()


def call(method: str, argument: Json) -> Json | str | None:
    match method:
        case 'version':
            return version('sora_sdk')
        case 'join':
            client = Client(**argument)
            wait_for(client.settled, 'connection.created')
            clients[client.id] = client
            if client.ended.is_set():
                raise ConnectionError(client.observed['ended'])
            return client.id
        case 'report':
            time.sleep(argument['afterMillis'] / 1000)
            return clients[argument['id']].report(argument.get('detailed', False))
        case 'leave':
            clients[argument['id']].leave()
            return None
    raise ValueError(f'method {method} (expected: version, join, report or leave)')


def answer(command: Json) -> None:
    result: Json
    try:
        result = {'value': call(command['method'], command['argument'])}
    except Exception:
        result = {'error': traceback.format_exc()}
    with output_lock:
        print(json.dumps({'id': command['id'], **result}), flush=True)


faulthandler.enable()
for line in sys.stdin:
    threading.Thread(target=answer, args=[json.loads(line)], daemon=True).start()
# The SDK's destructors would wait for each connection to close.
os._exit(0)

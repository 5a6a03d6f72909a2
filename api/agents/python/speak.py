"""Reads each line of its input aloud with espeak-ng, and stops when somebody interrupts. Usage: python speak.py URL CHANNEL [TOKEN]"""
import asyncio
import sys
from subprocess import PIPE

from starling_agent import connect

ESPEAK_RATE = 22050
WAV_HEADER_BYTES = 44


async def stop_when_interrupted(agent):
    async for event in agent:
        if event.type == "speaking" and event.speaking:
            await agent.clear()


async def main():
    async with connect(*sys.argv[1:], reconnect=True, sample_rate=ESPEAK_RATE, signaling_notify_metadata={"name": "eSpeak"}) as agent:
        print(agent.connection_id, flush=True)
        listener = asyncio.create_task(stop_when_interrupted(agent))
        while line := await asyncio.to_thread(sys.stdin.readline):
            espeak = await asyncio.create_subprocess_exec("espeak-ng", "--stdout", stdin=PIPE, stdout=PIPE)
            wav, _ = await espeak.communicate(line.encode())
            await agent.say(wav[WAV_HEADER_BYTES:])
            print("played" if await agent.mark() else "interrupted or muted", flush=True)
        listener.cancel()

asyncio.run(main())

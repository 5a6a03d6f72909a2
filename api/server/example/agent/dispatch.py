"""The FastAPI example, with a webhook that keeps a voice agent in each channel that has people."""

import asyncio
import os

import bot
import meeting
from fastapi import FastAPI, Request
from starling_agent import Closed
from starling_server import ApiError, WebhookError

AGENT = "agent"
REJOIN_SECONDS = 5
agents: dict[str, asyncio.Task[None]] = {}  # an ended task stays until its channel is empty, which keeps a removed agent out
checks: dict[str, asyncio.Task[None]] = {}

app = FastAPI(exception_handlers={WebhookError: meeting.report})


@app.post("/webhook")
async def webhook(request: Request) -> None:
    event = meeting.webhooks.event(await request.body(), request.headers)
    if event["type"] == "connection.created" and event["client_id"] != AGENT and event["channel_id"] not in agents:
        agents[event["channel_id"]] = asyncio.create_task(run_agent(event["channel_id"]))
    # The agent's own connection counts too, because this event can be repeated, or arrive after the person has left.
    if event["type"] == "connection.created" or event["type"] == "connection.destroyed":
        if earlier := checks.get(event["channel_id"]):
            earlier.cancel()  # its answer may be older than this event
        checks[event["channel_id"]] = asyncio.create_task(end_if_alone(event["channel_id"]))


async def run_agent(channel: str) -> None:
    """Starts the bot again after a failure, but not after a removal or refusal."""
    while True:
        token = meeting.tokens.sign({"channel_id": channel, "sub": AGENT, "name": "Agent"}, 24 * 3600)
        try:
            print("Agent started in", channel, flush=True)
            await bot.run(os.environ["SIGNALING_URL"], channel, token)
        except Exception as error:
            print(repr(error), flush=True)
            if isinstance(error, Closed) and not error.temporary:
                return
        finally:
            print("Agent ended in", channel, flush=True)
        if (task := asyncio.current_task()) and task.cancelling():  # Pipecat's runner returns normally when it is cancelled
            return
        await asyncio.sleep(2 * REJOIN_SECONDS)  # lets end_if_alone finish


async def end_if_alone(channel: str) -> None:
    """Asks the API instead of counting events. It waits first, because a person whose node has failed comes back."""
    await asyncio.sleep(REJOIN_SECONDS)
    while channel in agents:
        try:
            if all(each["client_id"] == AGENT for each in await meeting.api.list_channel_connections(channel_id=channel)):
                agents.pop(channel).cancel()
            break
        except ApiError as error:
            print(error, flush=True)
            await asyncio.sleep(REJOIN_SECONDS)
    del checks[channel]


app.mount("/", meeting.app)

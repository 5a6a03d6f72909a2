import os
import secrets
from pathlib import Path
from typing import Annotated

from fastapi import Body, FastAPI, HTTPException, Request
from fastapi.responses import FileResponse, PlainTextResponse
from starling_server import ApiError, AsyncStarlingApi, TokenSigner, WebhookError, WebhookVerifier

CHANNEL = "lobby"
HOST = "ada"
api = AsyncStarlingApi(os.environ["API_URLS"].split(","), os.environ["API_TOKEN"])
tokens = TokenSigner(os.environ["INVITATION_SECRET"])
webhooks = WebhookVerifier(os.environ["WEBHOOK_SECRET"])

# Stands in for your accounts and login sessions.
sessions = {user: secrets.token_urlsafe() for user in (HOST, "bob", "eve")}
users = {session: user for user, session in sessions.items()}

app = FastAPI()
Field = Annotated[str, Body(embed=True)]


@app.get("/")
async def page() -> FileResponse:
    return FileResponse(Path(__file__).parent.parent / "index.html")


@app.post("/webhook")
async def webhook(request: Request) -> None:
    # The signature covers the raw bytes, so FastAPI must not parse the body.
    event = webhooks.event(await request.body(), request.headers)
    if event["type"] == "connection.created":
        print(event["client_id"], "joined", flush=True)
    if event["type"] == "connection.destroyed":
        print(event.get("client_id"), "left:", event["data"]["reason"], flush=True)


# All users share one password, so any of them can log in as the host. Replace this with your own login.
@app.post("/login")
async def login(user: Field = "", password: Field = "") -> dict[str, object]:
    if user not in sessions or not password or password != os.environ["PASSWORD"]:
        raise HTTPException(403, "Wrong user or password")
    return {"session": sessions[user], "host": user == HOST, "url": os.environ["SIGNALING_URL"], "channel": CHANNEL}


@app.post("/token")
async def token(session: Field = "") -> dict[str, str]:
    if session not in users:
        raise HTTPException(403, "Log in first")
    return {"token": tokens.sign({"channel_id": CHANNEL, "sub": users[session], "name": users[session]}, 300)}


@app.post("/kick")
async def kick(user: Field, session: Field = "") -> object:
    if users.get(session) != HOST:
        raise HTTPException(403, "Only the host can kick")
    # Without may_return=False, the user could fetch a new token and join again. The ban lasts until the session ends.
    return await api.remove_client(channel_id=CHANNEL, client_id=user, may_return=False)


@app.exception_handler(WebhookError)
@app.exception_handler(ApiError)
async def report(_: Request, error: Exception) -> PlainTextResponse:
    return PlainTextResponse(str(error), 400 if isinstance(error, WebhookError) else 502)

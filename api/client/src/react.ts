'use client';

import { createElement, type ReactElement, useCallback, useEffect, useInsertionEffect, useMemo, useRef, useSyncExternalStore, type VideoHTMLAttributes } from 'react';
import { AutoJoin } from './autojoin.js';
import { type Participant, Room, type RoomEvents, type RoomOptions, type Track } from './index.js';

function useLatest<T>(value: T): { current: T } {
  const latest = useRef(value);
  useEffect(() => {
    latest.current = value;
  });
  return latest;
}

/**
 * Returns a room that is joined while the component is mounted and `join` is true. A failure is in `room.error`.
 * Another `url`, `channel`, `role`, `clientId` or secret makes a new room, in which the devices stay off and selected as they were.
 */
export function useRoom(options: RoomOptions, join = true): Room {
  const committed = useRef<Room | undefined>(undefined);
  const key = JSON.stringify([options.url, options.channel, options.role, options.clientId, options.encryption]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the options are a new object in each render
  const [room, autoJoin] = useMemo(() => {
    const next = new Room(options);
    next.takeOver(committed.current);
    return [next, new AutoJoin(next, options)] as const;
  }, [key]);
  // The user can mute between a transition's render and its commit. This kind of effect runs before any of the application's.
  useInsertionEffect(() => {
    room.takeOver(committed.current);
    committed.current = room;
  }, [room]);
  useEffect(() => () => void room.leave(), [room]);
  useEffect(() => {
    if (!join) {
      return undefined;
    }
    autoJoin.start();
    return () => autoJoin.stop();
  }, [autoJoin, join]);
  useEffect(() => autoJoin.update(options));
  return room;
}

/** Renders again when the selected value changes. The selector must return an existing value, not a new object or array. */
export function useRoomValue<T>(room: Room, select: (room: Room) => T): T {
  const read = () => select(room);
  return useSyncExternalStore(useCallback((onChange) => room.on('change', onChange), [room]), read, read);
}

/** Returns the remote participants, and renders again when any of them or their tracks changes. */
export function useParticipants(room: Room): readonly Participant[] {
  return useRoomValue(room, ({ participants }) => participants);
}

export function useRoomEvent<Name extends keyof RoomEvents>(room: Room, name: Name, listener: (event: RoomEvents[Name]) => void): void {
  const latest = useLatest(listener);
  useEffect(() => room.on(name, (event) => latest.current(event)), [room, name, latest]);
}

/** A video element that is attached to the track while it is mounted. */
export function Video({ track, ...attributes }: { track: Track } & VideoHTMLAttributes<HTMLVideoElement>): ReactElement {
  const ref = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    const element = track.attach(ref.current as HTMLVideoElement);
    return () => track.detach(element);
  }, [track]);
  return createElement('video', { ...attributes, ref });
}

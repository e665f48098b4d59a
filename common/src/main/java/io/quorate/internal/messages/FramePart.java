package io.quorate.internal.messages;

/** A part of a client's frame, as a node reads it. All commands stand in runs, and never as single requests. */
public sealed interface FramePart permits RemoteRequest, CommandRun {}

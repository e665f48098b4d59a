package io.quorate.internal.admin;

import java.util.List;

/** The answer to {@link AdminRequest.Releases}: the node itself, and the other members. */
public record ReleaseList(List<NodeReport.Running> nodes) {}

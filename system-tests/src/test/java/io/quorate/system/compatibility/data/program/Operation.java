package io.quorate.system.compatibility.data.program;

import java.util.List;

/** Something that a test can request from a hosted replica or client. The text of the result is the answer. */
public interface Operation {
    Object run(List<String> args);
}

package io.quorate.store.sqlite;

import java.util.Set;

/**
 * The functions of the library that run as they are. Each depends only on its arguments, and stays within its memory for
 * all of them. {@link Functions} replaces or refuses every other function, also one that a later library adds.
 */
final class SafeFunctions {
    /** These treat text differently if it comes directly from a JSON function; see {@link FragileIndex}. */
    static final Set<String> SEE_SUBTYPES = names("""
            json_array json_array_insert json_group_array json_group_object json_insert json_object json_quote
            json_replace json_set jsonb_array jsonb_array_insert jsonb_group_array jsonb_group_object jsonb_insert
            jsonb_object jsonb_replace jsonb_set subtype""");

    private static final String CORE = """
            abs char coalesce concat concat_ws format glob hex if ifnull iif instr length like likelihood likely lower
            ltrim max min nullif octet_length printf quote replace round rtrim sign substr substring trim typeof unhex
            unicode unistr unistr_quote unlikely upper zeroblob
            """;

    private static final String MATHEMATICS = """
            acos acosh asin asinh atan atan2 atanh ceil ceiling cos cosh degrees exp floor ln log log10 log2 mod pi pow
            power radians sin sinh sqrt tan tanh trunc
            """;

    private static final String JSON = """
            -> ->> json json_array_length json_error_position json_extract json_patch json_pretty json_remove json_type
            json_valid jsonb jsonb_extract jsonb_patch jsonb_remove
            """;

    private static final String AGGREGATES_AND_WINDOWS = """
            avg count cume_dist dense_rank first_value group_concat lag last_value lead median nth_value ntile
            percent_rank percentile percentile_cont percentile_disc rank row_number string_agg sum total
            """;

    private static final String OF_DRIVER_AND_EXTENSIONS = """
            atn2 cot coth leftstr reverse square stdev variance fts5 fts5_insttoken rtreedepth rtreenode
            """;

    static final Set<String> ALL = names(CORE
            + MATHEMATICS
            + JSON
            + AGGREGATES_AND_WINDOWS
            + OF_DRIVER_AND_EXTENSIONS
            + String.join(" ", SEE_SUBTYPES));

    private SafeFunctions() {}

    private static Set<String> names(String text) {
        return Set.of(text.split("\\s+", -1));
    }
}

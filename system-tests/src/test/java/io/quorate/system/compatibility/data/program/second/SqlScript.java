package io.quorate.system.compatibility.data.program.second;

import java.util.List;

/**
 * SQL that must keep its effect. Each line is a statement, and {@code @} stands for the
 * label of a content. Add lines, but change none: users have such entries in their logs.
 */
final class SqlScript {
    private static final String SCHEMA = """
            create table @account(id integer primary key, name text not null unique collate nocase, \
            balance integer default 0 check (balance >= 0), doubled integer as (2 * balance) stored) strict
            create table if not exists @account(other)
            create table @card(number text primary key, account integer references @account on delete cascade \
            on update cascade) without rowid
            create table @loan(account integer references @account on delete restrict, \
            guarantor integer references @account on delete set null)
            create table @note(id integer primary key autoincrement, text)
            create table @number(n integer check (n < 100)) strict
            create table @loose(i integer, r real, t text, n numeric, b)
            create index @rich on @account(balance desc) where balance > 10
            create index @short on @note(length(text))
            create view @names as select name from @account
            create trigger @audit after update of balance on @account begin \
            insert into @note(text) values(old.balance || ' to ' || new.balance); end
            create trigger @guard before insert on @account when new.name = 'root' begin select raise(abort, 'no root'); end
            create trigger @skip before insert on @account when new.name = 'nobody' begin select raise(ignore); end
            create trigger @open instead of insert on @names begin insert into @account(name) values(new.name); end
            create trigger @echo after insert on @note when new.text like 'echo%' begin \
            insert into @note(text) values(new.text || '!'); end
            create trigger @gone after delete on @account begin insert into @note(text) values('gone ' || old.name); end
            """;

    private static final String ROWS = """
            insert into @account(name, balance) values('ann', 30), ('bob', 12), ('cy', 5), ('di', 50), ('ed', 1)
            insert into @names values('flo')
            insert into @account(name) values('nobody')
            insert into @card values('c1', 1), ('c2', 2), ('c3', 3)
            insert into @loan values(1, 2)
            update @account set balance = balance + 1 where balance > 10
            update @account set balance = 0 where false
            update @account set id = 30 where name = 'CY'
            insert into @account(name, balance) values('ANN', 4) on conflict(name) do update set balance = balance + excluded.balance
            insert or ignore into @account(name) values('Bob'), ('gil')
            replace into @account(name, balance) values('ed', 2)
            delete from @account where name = 'bob'
            insert into @account(name) values('hal') returning id || name || doubled
            insert into @note(text) values('echo')
            insert into @note(id, text) values(1000, 'highest')
            delete from @note where id = 1000
            insert into @note(text) values('after the highest') returning cast(id as text)
            with recursive up(n) as (values(1) union all select n + 1 from up where n < 6) insert into @number select n from up
            delete from @number where n in (2, 6)
            insert into @number values('7'), (8.0) -- Converted without loss, with a reused row id.
            update @number set n = n + a.balance from @account a where a.name = 'cy' and n = 1
            insert into @loose values('1.0', '1', 1.50, '1e2', "a text in double quotes");
            """;

    /** Some of these statements keep the rows that they have changed before the violation. */
    private static final String VIOLATIONS = """
            update @account set balance = balance - 10
            insert into @account(name) values('ivy'), ('Ann')
            insert into @account(name) values(null)
            insert into @account(name) values('jo'), ('root')
            insert into @card values('c1', 1)
            insert into @card values('c9', 999)
            delete from @account where name = 'ann'
            insert into @number values(20), (100)
            insert or fail into @number values(21), (100), (22)
            insert into @number values(23), ('x')
            update @account set balance = balance + 9223372036854775807
            """;

    private static final String MIGRATIONS = """
            alter table @loan add column rate real not null default 1.5
            alter table @loan rename column guarantor to backer
            create table @draft as select name, balance, balance / 2.0 as half from @account order by name desc
            alter table @draft drop column balance
            alter table @draft rename to @copy
            create table @parent(id integer primary key)
            create table @child(parent references @parent on delete cascade)
            insert into @parent values(1)
            insert into @child values(1), (null)
            drop table @parent
            select json_group_array(parent) from @child
            drop table @child
            drop index @short
            drop trigger @skip
            drop view if exists @absent
            """;

    /** Quorate replaces the date functions, and the driver adds functions of its own. */
    private static final String FUNCTIONS = """
            select json_array(date(1709212455, 'unixepoch'), time('13:14:15.5', '+90 minutes'), \
            datetime('2024-01-31', '+1 month'), julianday('2000-01-01'), unixepoch('2024-02-29 13:14:15.25', 'subsec'), \
            strftime('%j %W %f', 2460370.05), timediff('2024-03-01', '2023-01-31'), date('no date'), date(null))
            select json_array(7 / 2, 7 % -2, 1 / 0, 9223372036854775807 + 1, round(2.5), round(-0.125, 2), abs(-3), \
            cast('12abc' as integer), cast(1e30 as integer), 0.1 + 0.2, power(2, 10), sqrt(16), ceil(1.2), sign(-2))
            select json_array(upper('a\u00fc'), length('a\u00fc'), 'a' like 'A', 'a' glob 'A', substr('hello', -3, 2), \
            replace('aXa', 'a', 'bb'), trim(' x '), instr('abc', 'c'), printf('%05.1f|%q', 2.25, 'it''s'), hex(zeroblob(2)), \
            quote(x'00ff'), unicode('\u00fc'), char(65), concat_ws('-', 1, null, 2), reverse('abc'), padl('a', 3))
            select json_array(replicate('ab', 3), padr('\u00fc', 3), padc('a', 4), leftstr('abc', 2), rightstr('a\u00fcc', 2), \
            strfilter('banana', 'an'), charindex('an', 'banana', 3), proper('aNN lee'), difference('Robert', 'Rupert'), \
            square(3), atn2(0, 1))
            select json_array(printf('%.*c', 2000, 'a') like printf('%.*c', 2000, '_'))
            select json_array(json_extract('{"a":[1,2]}', '$.a[1]'), json_set('{}', '$.b', 1.0), '{"a":"x"}' ->> 'a', \
            json_patch('{"a":1}', '{"a":null}'), json_valid('{'), hex(jsonb('[1]')))
            select fullkey || '=' || quote(atom) from json_tree('{"a":[1,{"b":null}]}')
            select key || value from json_each('["x","y"]')
            select json_array(count(*), sum(n), total(n), avg(n), min(n), max(n), group_concat(n), median(n), variance(n)) \
            from @number
            select name || rank() over (order by balance desc) || sum(balance) over (order by id) from @account order by id
            select name from @account
            select name from @account where balance > 10
            select cast(seq as text) from sqlite_sequence where name = '@note'
            """;

    /** Some releases build an index again after these statements, and some do not. */
    private static final String UPKEEP = """
            create table @stock(id integer primary key autoincrement, article, colour, amount, doc)
            create unique index @once on @stock(json_array(article, colour))
            insert into @stock values(1, 1, null, 9, json('{}')), (2, 1, 'red', 9, null)
            update @stock set amount = amount - 1 where amount > 0
            update @stock set colour = null where id = 2
            insert into @stock values(1, 2, null, 0, null) on conflict do update set article = excluded.article
            insert or ignore into @stock(article, colour) select article, colour from @stock
            insert into @stock(article) values(1) returning cast(id as text)
            create table @kept(a, b, g as (json_array(a)) stored)
            insert into @kept values('x', 1)
            update @kept set b = 2 returning g
            """;

    private static final String CONTENT = """
            create view @content as select json_array(id, name, balance, doubled) from @account \
            union all select json_array(number, account) from @card \
            union all select json_array(rowid, account, backer, rate) from @loan \
            union all select json_array(id, text) from @note \
            union all select json_array(rowid, n) from @number \
            union all select json_array(rowid, name, half) from @copy \
            union all select json_array(rowid, quote(i), quote(r), hex(t), quote(n), typeof(b), hex(b)) from @loose
            """;

    private SqlScript() {}

    static List<String> statements(String label) {
        String script = SCHEMA + ROWS + VIOLATIONS + MIGRATIONS + FUNCTIONS + UPKEEP + CONTENT;
        return script.replace("@", label + "_").lines().toList();
    }
}

/**
 * Reads and checks rule files, limit tables and routing tables. This package knows the text of rules and not their
 * sessions, so it may import only {@code model} and {@code evaluate.routes}.
 *
 * <h2>Rule files</h2>
 *
 * <ul>
 *   <li>{@link io.tocsin.evaluate.parse.RuleFolderListing} decides which files are read, and {@link io.tocsin.evaluate.parse.UnreadFiles} warns about the others.
 *   <li>{@link DrlFiles} parses and checks the DRL of a folder. {@link io.tocsin.evaluate.parse.ConstraintReader} gives each constraint a
 *       {@link io.tocsin.evaluate.parse.ConstraintTree}, which windows, inputs and checks walk.
 *   <li>{@link io.tocsin.evaluate.checks.RuleLint} calls the checks that find errors and warnings, such as {@link io.tocsin.evaluate.checks.PatternCheck}.
 *       {@link io.tocsin.evaluate.parse.ForbiddenCode} lists what a rule may not call.
 *   <li>{@link io.tocsin.evaluate.parse.Alternatives} tells users what to write instead of a refused form. {@link io.tocsin.evaluate.parse.RuleAttributes} checks
 *       attributes and annotations.
 *   <li>{@link io.tocsin.evaluate.parse.RuleFunctions} finds functions and constants, and {@link io.tocsin.evaluate.checks.FunctionCheck} checks what they contain.
 *   <li>{@link CompilerInput} makes the text that the compiler gets, and {@link io.tocsin.evaluate.parse.DrlRewriter} rewrites the aggregates in
 *       it.
 *   <li>{@link RuleInputs} reads from a rule which readings it needs, and {@link ReadMetrics} which metrics any rule reads.
 * </ul>
 *
 * <h2>Tables</h2>
 *
 * <ul>
 *   <li>{@link io.tocsin.evaluate.tables.CsvReader} reads the separators and quotes of spreadsheets, and {@link io.tocsin.evaluate.tables.CsvNumber} their numbers.
 *   <li>{@link io.tocsin.evaluate.tables.LimitTable} reads a limit table, {@link io.tocsin.evaluate.tables.LimitColumns} has its columns, and {@link io.tocsin.evaluate.tables.LimitRowParser} reads their cells.
 *   <li>{@link io.tocsin.evaluate.tables.NodeRows} decides which row applies to a node, and {@link io.tocsin.evaluate.tables.LimitDrl} writes the rules that evaluate rows.
 *   <li>{@link io.tocsin.evaluate.tables.LimitUnit} reads sizes and durations, {@link io.tocsin.evaluate.tables.RowMessage} words a row's alert, and {@link io.tocsin.evaluate.tables.AbsenceDrl} has the rules
 *       for the direction {@code absent}.
 *   <li>{@link io.tocsin.evaluate.tables.NodePattern} matches patterns such as {@code db-*}, also for transient nodes and the nodes of a recovery
 *       action.
 *   <li>{@link io.tocsin.evaluate.tables.RouteColumn} has the columns of a routing table. {@link io.tocsin.evaluate.tables.RouteRowParser} reads their cells, and
 *       {@link io.tocsin.evaluate.tables.RouteFiles} checks across rows.
 *   <li>{@link io.tocsin.evaluate.tables.ExceptionFiles} reads tables of exceptions, {@link io.tocsin.evaluate.tables.ExceptionCheck} compares them with the rules, and
 *       {@link ExceptionAdvice} writes rows for {@code tune}. {@link io.tocsin.evaluate.parse.LimitMarks} compiles {@code limit(85)}.
 * </ul>
 */
package io.tocsin.evaluate.rules;

; made from 931a3311efe4850ce8de457863cdbfbdb7f743a44b387693e764aabffc488b52
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @evaluate_cases(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr readonly %7, i64 %8, i64 %9, ptr writeonly %10, i64 %11, i64 %12) nounwind {
  %14 = icmp slt i64 %11, 1
  br i1 %14, label %99, label %15
15:
  %16 = getelementptr i8, ptr %0, i64 384
  %17 = getelementptr i8, ptr %0, i64 64
  %18 = icmp slt i64 %8, 1
  %19 = icmp slt i64 %9, 1
  %20 = shl i64 3, %4
  %21 = inttoptr i64 %3 to ptr
  br label %24
22:
  %23 = icmp eq i64 %26, %11
  br i1 %23, label %99, label %24
24:
  %25 = phi i64 [ 0, %15 ], [ %26, %22 ]
  %26 = add nuw nsw i64 %25, 1
  %27 = load i64, ptr %16, align 8
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %99
31:
  %32 = load i64, ptr %17, align 8
  %33 = load i64, ptr %0, align 8
  %34 = add nsw i64 %25, %2
  %35 = shl i64 %34, 3
  %36 = mul i64 %35, %33
  %37 = add nsw i64 %36, %32
  %38 = icmp sgt i64 %33, 3
  br i1 %38, label %39, label %50
39:
  %40 = phi i64 [ %47, %39 ], [ 0, %31 ]
  %41 = shl nsw i64 %40, 3
  %42 = add nsw i64 %41, %37
  %43 = add nsw i64 %41, %5
  %44 = inttoptr i64 %42 to ptr
  %45 = load <4 x i64>, ptr %44, align 8
  %46 = inttoptr i64 %43 to ptr
  store <4 x i64> %45, ptr %46, align 8
  %47 = add nuw nsw i64 %40, 4
  %48 = add nuw nsw i64 %40, 8
  %49 = icmp sgt i64 %48, %33
  br i1 %49, label %50, label %39
50:
  %51 = phi i64 [ 0, %31 ], [ %47, %39 ]
  %52 = and i64 %33, 2
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %62, label %54
54:
  %55 = shl nsw i64 %51, 3
  %56 = add nsw i64 %55, %37
  %57 = add nsw i64 %55, %5
  %58 = inttoptr i64 %56 to ptr
  %59 = load <2 x i64>, ptr %58, align 8
  %60 = inttoptr i64 %57 to ptr
  store <2 x i64> %59, ptr %60, align 8
  %61 = add nsw i64 %51, 2
  br label %62
62:
  %63 = phi i64 [ %61, %54 ], [ %51, %50 ]
  %64 = and i64 %33, 1
  %65 = icmp eq i64 %64, 0
  br i1 %65, label %79, label %66
66:
  %67 = shl i64 %63, 3
  %68 = add i64 %67, %37
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, %5
  %72 = inttoptr i64 %71 to ptr
  store i64 %70, ptr %72, align 8
  br label %79
73:
  %74 = tail call i64 %21(i64 %5, i64 0, i64 %20)
  %75 = ashr i64 %74, %4
  %76 = getelementptr i8, ptr %82, i64 %84
  %77 = trunc i64 %75 to i8
  store i8 %77, ptr %76, align 1
  %78 = icmp eq i64 %8, %85
  br i1 %78, label %22, label %83
79:
  br i1 %18, label %22, label %80
80:
  %81 = mul i64 %25, %12
  %82 = getelementptr i8, ptr %10, i64 %81
  br label %83
83:
  %84 = phi i64 [ 0, %80 ], [ %85, %73 ]
  %85 = add nuw nsw i64 %84, 1
  br i1 %19, label %73, label %86
86:
  %87 = mul i64 %84, %9
  %88 = getelementptr i64, ptr %7, i64 %87
  br label %89
89:
  %90 = phi i64 [ 0, %86 ], [ %91, %89 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = add nsw i64 %90, %6
  %93 = getelementptr i64, ptr %88, i64 %90
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %92, 3
  %96 = add i64 %95, %5
  %97 = inttoptr i64 %96 to ptr
  store i64 %94, ptr %97, align 8
  %98 = icmp eq i64 %9, %91
  br i1 %98, label %73, label %89
99:
  %100 = phi i64 [ %11, %13 ], [ %25, %24 ], [ %11, %22 ]
  ret i64 %100
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %0, i64 64
  %7 = load i64, ptr %6, align 8
  %8 = load i64, ptr %0, align 8
  %9 = shl i64 %4, 3
  %10 = mul i64 %9, %8
  %11 = add nsw i64 %10, %7
  %12 = getelementptr i8, ptr %2, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %8, 3
  br i1 %14, label %15, label %26
15:
  %16 = phi i64 [ %23, %15 ], [ 0, %5 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %11
  %19 = add nsw i64 %17, %13
  %20 = inttoptr i64 %18 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  %22 = inttoptr i64 %19 to ptr
  store <4 x i64> %21, ptr %22, align 8
  %23 = add nuw nsw i64 %16, 4
  %24 = add nuw nsw i64 %16, 8
  %25 = icmp sgt i64 %24, %8
  br i1 %25, label %26, label %15
26:
  %27 = phi i64 [ 0, %5 ], [ %23, %15 ]
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %38, label %30
30:
  %31 = shl nsw i64 %27, 3
  %32 = add nsw i64 %31, %11
  %33 = add nsw i64 %31, %13
  %34 = inttoptr i64 %32 to ptr
  %35 = load <2 x i64>, ptr %34, align 8
  %36 = inttoptr i64 %33 to ptr
  store <2 x i64> %35, ptr %36, align 8
  %37 = add nsw i64 %27, 2
  br label %38
38:
  %39 = phi i64 [ %37, %30 ], [ %27, %26 ]
  %40 = and i64 %8, 1
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %49, label %42
42:
  %43 = shl i64 %39, 3
  %44 = add i64 %43, %11
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %43, %13
  %48 = inttoptr i64 %47 to ptr
  store i64 %46, ptr %48, align 8
  br label %49
49:
  %50 = getelementptr i8, ptr %2, i64 40
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, 8
  %53 = inttoptr i64 %52 to ptr
  store i64 0, ptr %53, align 8
  %54 = load i64, ptr %2, align 8
  %55 = load i64, ptr %12, align 8
  %56 = getelementptr i8, ptr %2, i64 16
  %57 = load i64, ptr %56, align 8
  %58 = getelementptr i8, ptr %2, i64 24
  %59 = load i64, ptr %58, align 8
  %60 = getelementptr i8, ptr %2, i64 32
  %61 = load i64, ptr %60, align 8
  %62 = load i64, ptr %50, align 8
  %63 = inttoptr i64 %54 to ptr
  %64 = tail call i64 %63(i64 %55, i64 %57, i64 %59, i64 %61, i64 %62)
  ret i64 %64
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %120, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %118, %111 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %111 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %76
21:
  %22 = and i64 %87, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %57, label %33
33:
  %34 = phi i64 [ %50, %48 ], [ %27, %26 ]
  %35 = icmp slt i64 %34, 0
  %36 = select i1 %35, i64 %5, i64 0
  %37 = getelementptr i64, ptr %4, i64 %34
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, -1
  br i1 %13, label %111, label %41
41:
  %42 = icmp sgt i64 %39, 0
  %43 = select i1 %42, i64 0, i64 %2
  %44 = add i64 %43, %40
  %45 = mul i64 %44, %3
  %46 = getelementptr i64, ptr %1, i64 %45
  br label %89
47:
  br i1 %100, label %111, label %48
48:
  %49 = add nsw i64 %34, 1
  %50 = and i64 %49, %14
  %51 = icmp slt i64 %50, 0
  %52 = select i1 %51, i64 %5, i64 0
  %53 = getelementptr i64, ptr %4, i64 %50
  %54 = getelementptr i64, ptr %53, i64 %52
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %33
57:
  %58 = icmp eq i64 %16, %2
  br i1 %58, label %111, label %61
59:
  %60 = icmp eq i64 %16, %2
  br i1 %60, label %111, label %62
61:
  br i1 %13, label %69, label %62
62:
  %63 = phi i64 [ %27, %61 ], [ %50, %59 ]
  %64 = icmp slt i64 %16, 0
  %65 = select i1 %64, i64 %2, i64 0
  %66 = add i64 %65, %16
  %67 = mul i64 %66, %3
  %68 = getelementptr i64, ptr %1, i64 %67
  br label %102
69:
  %70 = phi i64 [ %27, %61 ], [ %63, %102 ]
  %71 = add nsw i64 %16, 1
  %72 = icmp slt i64 %70, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = getelementptr i64, ptr %4, i64 %70
  %75 = getelementptr i64, ptr %74, i64 %73
  store i64 %71, ptr %75, align 8
  br label %111
76:
  %77 = phi i64 [ %87, %76 ], [ 0, %15 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %15 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %20
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %77
  %85 = mul i64 %84, -7046029254386353131
  %86 = lshr i64 %85, 29
  %87 = xor i64 %86, %85
  %88 = icmp eq i64 %3, %79
  br i1 %88, label %21, label %76
89:
  %90 = phi i1 [ true, %41 ], [ %100, %89 ]
  %91 = phi i64 [ 0, %41 ], [ %92, %89 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i64, ptr %46, i64 %91
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %94, %98
  %100 = and i1 %90, %99
  %101 = icmp eq i64 %3, %92
  br i1 %101, label %47, label %89
102:
  %103 = phi i64 [ 0, %62 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %20
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = getelementptr i64, ptr %68, i64 %103
  store i64 %108, ptr %109, align 8
  %110 = icmp eq i64 %3, %104
  br i1 %110, label %69, label %102
111:
  %112 = phi i64 [ %16, %69 ], [ -1, %59 ], [ -1, %57 ], [ %40, %33 ], [ %40, %47 ]
  %113 = getelementptr i32, ptr %7, i64 %17
  %114 = trunc i64 %112 to i32
  store i32 %114, ptr %113, align 4
  %115 = shl i64 %112, 32
  %116 = ashr exact i64 %115, 32
  %117 = add nsw i64 %116, 1
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 %16)
  %119 = icmp eq i64 %18, %8
  br i1 %119, label %120, label %15
120:
  %121 = phi i64 [ %6, %9 ], [ %118, %111 ]
  ret i64 %121
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @find_edges(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4, ptr %5, i64 %6, ptr %7, i64 %8, ptr %9, i64 %10, ptr readnone %11, i64 %12, i64 %13, ptr writeonly %14, i64 %15, ptr %16, i64 %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = getelementptr i8, ptr %2, i64 48
  %30 = load i64, ptr %29, align 8
  %31 = shl nsw i64 %30, 3
  %32 = getelementptr i8, ptr %0, i64 32
  %33 = load i64, ptr %32, align 8
  %34 = icmp eq i64 %33, 0
  %35 = load i64, ptr %26, align 8
  %36 = icmp slt i64 %35, %15
  br i1 %36, label %37, label %1191
37:
  %38 = load i64, ptr %0, align 8
  %39 = getelementptr i8, ptr %0, i64 384
  %40 = getelementptr i8, ptr %0, i64 64
  %41 = getelementptr i8, ptr %2, i64 8
  %42 = getelementptr i8, ptr %2, i64 40
  %43 = getelementptr i8, ptr %2, i64 16
  %44 = getelementptr i8, ptr %2, i64 24
  %45 = getelementptr i8, ptr %2, i64 32
  %46 = icmp eq i64 %30, 0
  %47 = icmp sgt i64 %30, 0
  %48 = icmp sgt i64 %38, 3
  %49 = and i64 %38, 2
  %50 = icmp eq i64 %49, 0
  %51 = and i64 %38, 1
  %52 = icmp eq i64 %51, 0
  %53 = tail call i64 @llvm.usub.sat.i64(i64 %38, i64 12)
  %54 = icmp sgt i64 %53, 0
  %55 = shl nsw i64 %53, 3
  %56 = sub nsw i64 %38, %53
  %57 = add nsw i64 %56, -4
  %58 = shl i64 %57, 2
  %59 = and i64 %58, -8
  %60 = shl i64 %57, 3
  %61 = getelementptr i8, ptr %2, i64 56
  %62 = getelementptr i8, ptr %2, i64 64
  %63 = getelementptr i8, ptr %26, i64 8
  %64 = icmp slt i64 %18, 1
  %65 = add nsw i64 %20, -1
  %66 = getelementptr i8, ptr %2, i64 96
  %67 = getelementptr i8, ptr %2, i64 104
  %68 = getelementptr i8, ptr %2, i64 80
  %69 = getelementptr i8, ptr %2, i64 88
  %70 = getelementptr i8, ptr %0, i64 40
  %71 = getelementptr i8, ptr %26, i64 16
  %72 = icmp slt i64 %23, 1
  %73 = add nsw i64 %25, -1
  %74 = icmp sgt i64 %38, 4
  %75 = add nsw i64 %38, -1
  %76 = icmp slt i64 %38, 2
  %77 = and i64 %75, -9223372036854775807
  %78 = icmp eq i64 %77, 1
  %79 = icmp ugt i64 %75, 1
  %80 = zext i1 %79 to i64
  %81 = zext i1 %78 to i64
  %82 = add nuw nsw i64 %81, %80
  %83 = shl i64 %75, 3
  %84 = shl i64 %56, 2
  %85 = and i64 %84, -8
  %86 = add i64 %85, -16
  %87 = shl i64 %38, 3
  %88 = add i64 %87, -32
  %89 = getelementptr i8, ptr %2, i64 72
  %90 = getelementptr i8, ptr %0, i64 104
  %91 = getelementptr i8, ptr %0, i64 96
  %92 = icmp eq i64 %82, 0
  %93 = select i1 %76, i1 true, i1 %92
  br label %94
94:
  %95 = phi i64 [ %958, %1189 ], [ %35, %37 ]
  store i64 %95, ptr %26, align 8
  %96 = icmp slt i64 %95, 0
  %97 = select i1 %96, i64 %6, i64 0
  %98 = getelementptr i64, ptr %5, i64 %95
  %99 = getelementptr i64, ptr %98, i64 %97
  %100 = load i64, ptr %99, align 8
  %101 = icmp slt i64 %95, %15
  br i1 %101, label %102, label %957
102:
  %103 = phi i64 [ %949, %942 ], [ %95, %94 ]
  %104 = phi i64 [ %943, %942 ], [ %100, %94 ]
  %105 = phi i64 [ %184, %942 ], [ 0, %94 ]
  %106 = load i64, ptr %39, align 8
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = icmp eq i64 %108, 0
  br i1 %109, label %110, label %1237
110:
  %111 = add nsw i64 %103, %4
  %112 = load i64, ptr %40, align 8
  %113 = load i64, ptr %0, align 8
  %114 = shl i64 %111, 3
  %115 = mul i64 %114, %113
  %116 = add nsw i64 %115, %112
  %117 = load i64, ptr %41, align 8
  %118 = icmp sgt i64 %113, 3
  br i1 %118, label %119, label %130
119:
  %120 = phi i64 [ %127, %119 ], [ 0, %110 ]
  %121 = shl nsw i64 %120, 3
  %122 = add nsw i64 %121, %116
  %123 = add nsw i64 %121, %117
  %124 = inttoptr i64 %122 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = inttoptr i64 %123 to ptr
  store <4 x i64> %125, ptr %126, align 8
  %127 = add nuw nsw i64 %120, 4
  %128 = add nuw nsw i64 %120, 8
  %129 = icmp sgt i64 %128, %113
  br i1 %129, label %130, label %119
130:
  %131 = phi i64 [ 0, %110 ], [ %127, %119 ]
  %132 = and i64 %113, 2
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %142, label %134
134:
  %135 = shl nsw i64 %131, 3
  %136 = add nsw i64 %135, %116
  %137 = add nsw i64 %135, %117
  %138 = inttoptr i64 %136 to ptr
  %139 = load <2 x i64>, ptr %138, align 8
  %140 = inttoptr i64 %137 to ptr
  store <2 x i64> %139, ptr %140, align 8
  %141 = add nsw i64 %131, 2
  br label %142
142:
  %143 = phi i64 [ %141, %134 ], [ %131, %130 ]
  %144 = and i64 %113, 1
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %153, label %146
146:
  %147 = shl i64 %143, 3
  %148 = add i64 %147, %116
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = add i64 %147, %117
  %152 = inttoptr i64 %151 to ptr
  store i64 %150, ptr %152, align 8
  br label %153
153:
  %154 = load i64, ptr %42, align 8
  %155 = add i64 %154, 8
  %156 = inttoptr i64 %155 to ptr
  store i64 0, ptr %156, align 8
  %157 = load i64, ptr %2, align 8
  %158 = load i64, ptr %41, align 8
  %159 = load i64, ptr %43, align 8
  %160 = load i64, ptr %29, align 8
  %161 = shl i64 %105, 3
  %162 = mul i64 %161, %160
  %163 = add nsw i64 %162, %159
  %164 = load i64, ptr %44, align 8
  %165 = sub nsw i64 %164, %105
  %166 = load i64, ptr %45, align 8
  %167 = load i64, ptr %42, align 8
  %168 = inttoptr i64 %157 to ptr
  %169 = tail call i64 %168(i64 %158, i64 %163, i64 %165, i64 %166, i64 %167)
  %170 = load i64, ptr %44, align 8
  %171 = sub nsw i64 %170, %105
  %172 = icmp sgt i64 %169, %171
  br i1 %172, label %173, label %177
173:
  %174 = icmp eq i64 %105, 0
  br i1 %174, label %175, label %957
175:
  %176 = getelementptr i8, ptr %26, i64 24
  store i64 %169, ptr %176, align 8
  br label %1237
177:
  %178 = add nsw i64 %169, %104
  %179 = icmp sgt i64 %178, %8
  br i1 %179, label %1237, label %180
180:
  %181 = load i64, ptr %43, align 8
  %182 = mul nsw i64 %105, %31
  %183 = add nsw i64 %181, %182
  %184 = add nsw i64 %169, %105
  %185 = mul i64 %169, %31
  %186 = icmp sgt i64 %185, 0
  br i1 %46, label %1237, label %1197
187:
  br i1 %54, label %188, label %221
188:
  %189 = phi i64 [ %218, %188 ], [ 0, %187 ]
  %190 = phi i64 [ %219, %188 ], [ 0, %187 ]
  %191 = shl nsw i64 %190, 3
  %192 = add nsw i64 %191, %1211
  %193 = add nsw i64 %191, %1215
  %194 = inttoptr i64 %192 to ptr
  %195 = load <4 x i64>, ptr %194, align 8
  %196 = add i64 %192, 32
  %197 = inttoptr i64 %196 to ptr
  %198 = load <4 x i64>, ptr %197, align 8
  %199 = add i64 %192, 64
  %200 = inttoptr i64 %199 to ptr
  %201 = load <4 x i64>, ptr %200, align 8
  %202 = inttoptr i64 %193 to ptr
  %203 = load <4 x i64>, ptr %202, align 8
  %204 = add i64 %193, 32
  %205 = inttoptr i64 %204 to ptr
  %206 = load <4 x i64>, ptr %205, align 8
  %207 = add i64 %193, 64
  %208 = inttoptr i64 %207 to ptr
  %209 = load <4 x i64>, ptr %208, align 8
  %210 = icmp ne <4 x i64> %195, %203
  %211 = icmp ne <4 x i64> %198, %206
  %212 = or <4 x i1> %210, %211
  %213 = icmp ne <4 x i64> %201, %209
  %214 = or <4 x i1> %212, %213
  %215 = bitcast <4 x i1> %214 to i4
  %216 = icmp ne i4 %215, 0
  %217 = zext i1 %216 to i64
  %218 = or i64 %189, %217
  %219 = add nuw nsw i64 %190, 12
  %220 = icmp slt i64 %219, %53
  br i1 %220, label %188, label %221
221:
  %222 = phi i64 [ 0, %187 ], [ %218, %188 ]
  %223 = add nsw i64 %1211, %55
  %224 = add nsw i64 %1215, %55
  %225 = inttoptr i64 %223 to ptr
  %226 = load <4 x i64>, ptr %225, align 8
  %227 = add i64 %223, %59
  %228 = inttoptr i64 %227 to ptr
  %229 = load <4 x i64>, ptr %228, align 8
  %230 = add i64 %223, %60
  %231 = inttoptr i64 %230 to ptr
  %232 = load <4 x i64>, ptr %231, align 8
  %233 = inttoptr i64 %224 to ptr
  %234 = load <4 x i64>, ptr %233, align 8
  %235 = add i64 %224, %59
  %236 = inttoptr i64 %235 to ptr
  %237 = load <4 x i64>, ptr %236, align 8
  %238 = add i64 %224, %60
  %239 = inttoptr i64 %238 to ptr
  %240 = load <4 x i64>, ptr %239, align 8
  %241 = icmp ne <4 x i64> %226, %234
  %242 = icmp ne <4 x i64> %229, %237
  %243 = or <4 x i1> %241, %242
  %244 = icmp ne <4 x i64> %232, %240
  %245 = or <4 x i1> %243, %244
  %246 = bitcast <4 x i1> %245 to i4
  %247 = icmp ne i4 %246, 0
  %248 = zext i1 %247 to i64
  %249 = or i64 %222, %248
  br label %1216
250:
  br i1 %50, label %259, label %251
251:
  %252 = inttoptr i64 %1211 to ptr
  %253 = load <2 x i64>, ptr %252, align 8
  %254 = inttoptr i64 %1215 to ptr
  %255 = load <2 x i64>, ptr %254, align 8
  %256 = icmp ne <2 x i64> %253, %255
  %257 = bitcast <2 x i1> %256 to i2
  %258 = zext i2 %257 to i64
  br label %259
259:
  %260 = phi i64 [ %258, %251 ], [ 0, %250 ]
  %261 = phi i64 [ 16, %251 ], [ 0, %250 ]
  br i1 %52, label %1216, label %262
262:
  %263 = add i64 %261, %1211
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = add i64 %261, %1215
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = icmp ne i64 %265, %268
  %270 = zext i1 %269 to i64
  %271 = or i64 %260, %270
  br label %1216
272:
  %273 = load i64, ptr %61, align 8
  %274 = shl i64 %273, 3
  %275 = add i64 %274, %1211
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %382, label %279
279:
  %280 = load i64, ptr %62, align 8
  %281 = load i64, ptr %63, align 8
  br i1 %64, label %287, label %337
282:
  %283 = and i64 %349, %65
  %284 = freeze i64 %283
  %285 = icmp slt i64 %284, 0
  %286 = select i1 %285, i64 %20, i64 0
  br label %287
287:
  %288 = phi i64 [ 0, %279 ], [ %284, %282 ]
  %289 = phi i64 [ 0, %279 ], [ %286, %282 ]
  %290 = getelementptr i64, ptr %19, i64 %288
  %291 = getelementptr i64, ptr %290, i64 %289
  %292 = load i64, ptr %291, align 8
  %293 = icmp eq i64 %292, 0
  br i1 %293, label %318, label %294
294:
  %295 = phi i64 [ %311, %309 ], [ %288, %287 ]
  %296 = icmp slt i64 %295, 0
  %297 = select i1 %296, i64 %20, i64 0
  %298 = getelementptr i64, ptr %19, i64 %295
  %299 = getelementptr i64, ptr %298, i64 %297
  %300 = load i64, ptr %299, align 8
  %301 = add nsw i64 %300, -1
  br i1 %64, label %375, label %302
302:
  %303 = icmp sgt i64 %300, 0
  %304 = select i1 %303, i64 0, i64 %17
  %305 = add i64 %304, %301
  %306 = mul i64 %305, %18
  %307 = getelementptr i64, ptr %16, i64 %306
  br label %351
308:
  br i1 %363, label %375, label %309
309:
  %310 = add nsw i64 %295, 1
  %311 = and i64 %310, %65
  %312 = icmp slt i64 %311, 0
  %313 = select i1 %312, i64 %20, i64 0
  %314 = getelementptr i64, ptr %19, i64 %311
  %315 = getelementptr i64, ptr %314, i64 %313
  %316 = load i64, ptr %315, align 8
  %317 = icmp eq i64 %316, 0
  br i1 %317, label %320, label %294
318:
  %319 = icmp eq i64 %281, %17
  br i1 %319, label %1237, label %322
320:
  %321 = icmp eq i64 %281, %17
  br i1 %321, label %1237, label %323
322:
  br i1 %64, label %330, label %323
323:
  %324 = phi i64 [ %288, %322 ], [ %311, %320 ]
  %325 = icmp slt i64 %281, 0
  %326 = select i1 %325, i64 %17, i64 0
  %327 = add i64 %326, %281
  %328 = mul i64 %327, %18
  %329 = getelementptr i64, ptr %16, i64 %328
  br label %365
330:
  %331 = phi i64 [ %288, %322 ], [ %324, %365 ]
  %332 = add nsw i64 %281, 1
  %333 = icmp slt i64 %331, 0
  %334 = select i1 %333, i64 %20, i64 0
  %335 = getelementptr i64, ptr %19, i64 %331
  %336 = getelementptr i64, ptr %335, i64 %334
  store i64 %332, ptr %336, align 8
  br label %375
337:
  %338 = phi i64 [ %349, %337 ], [ 0, %279 ]
  %339 = phi i64 [ %340, %337 ], [ 0, %279 ]
  %340 = add nuw nsw i64 %339, 1
  %341 = add i64 %339, %280
  %342 = shl i64 %341, 3
  %343 = add i64 %342, %1211
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = xor i64 %345, %338
  %347 = mul i64 %346, -7046029254386353131
  %348 = lshr i64 %347, 29
  %349 = xor i64 %348, %347
  %350 = icmp eq i64 %18, %340
  br i1 %350, label %282, label %337
351:
  %352 = phi i1 [ true, %302 ], [ %363, %351 ]
  %353 = phi i64 [ 0, %302 ], [ %354, %351 ]
  %354 = add nuw nsw i64 %353, 1
  %355 = getelementptr i64, ptr %307, i64 %353
  %356 = load i64, ptr %355, align 8
  %357 = add i64 %353, %280
  %358 = shl i64 %357, 3
  %359 = add i64 %358, %1211
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = icmp eq i64 %356, %361
  %363 = and i1 %352, %362
  %364 = icmp eq i64 %18, %354
  br i1 %364, label %308, label %351
365:
  %366 = phi i64 [ 0, %323 ], [ %367, %365 ]
  %367 = add nuw nsw i64 %366, 1
  %368 = add i64 %366, %280
  %369 = shl i64 %368, 3
  %370 = add i64 %369, %1211
  %371 = inttoptr i64 %370 to ptr
  %372 = load i64, ptr %371, align 8
  %373 = getelementptr i64, ptr %329, i64 %366
  store i64 %372, ptr %373, align 8
  %374 = icmp eq i64 %18, %367
  br i1 %374, label %330, label %365
375:
  %376 = phi i64 [ %281, %330 ], [ %301, %294 ], [ %301, %308 ]
  %377 = icmp slt i64 %376, 0
  br i1 %377, label %1237, label %378
378:
  %379 = load i64, ptr %63, align 8
  %380 = add nuw nsw i64 %376, 1
  %381 = tail call i64 @llvm.smax.i64(i64 %380, i64 %379)
  store i64 %381, ptr %63, align 8
  br label %382
382:
  %383 = phi i1 [ false, %378 ], [ %1209, %272 ]
  br i1 %34, label %811, label %384
384:
  %385 = sub nsw i64 %1210, %100
  %386 = load i64, ptr %0, align 8
  %387 = load i64, ptr %66, align 8
  %388 = icmp sgt i64 %386, 4
  br i1 %388, label %389, label %479
389:
  %390 = tail call i64 @llvm.usub.sat.i64(i64 %386, i64 12)
  %391 = icmp samesign ult i64 %386, 13
  br i1 %391, label %434, label %392
392:
  %393 = phi i64 [ %431, %392 ], [ -7046029254386353131, %389 ]
  %394 = phi i64 [ %432, %392 ], [ 0, %389 ]
  %395 = shl nsw i64 %394, 3
  %396 = add nsw i64 %395, %1211
  %397 = inttoptr i64 %396 to ptr
  %398 = load <8 x i32>, ptr %397, align 8
  %399 = add i64 %396, 32
  %400 = inttoptr i64 %399 to ptr
  %401 = load <8 x i32>, ptr %400, align 8
  %402 = add i64 %396, 64
  %403 = inttoptr i64 %402 to ptr
  %404 = load <8 x i32>, ptr %403, align 8
  %405 = add <8 x i32> %398, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %406 = bitcast <8 x i32> %405 to <4 x i64>
  %407 = bitcast <8 x i32> %405 to <4 x i64>
  %408 = and <4 x i64> %407, splat (i64 4294967295)
  %409 = lshr <4 x i64> %406, splat (i64 32)
  %410 = mul nuw <4 x i64> %408, %409
  %411 = add <8 x i32> %401, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %412 = bitcast <8 x i32> %411 to <4 x i64>
  %413 = bitcast <8 x i32> %411 to <4 x i64>
  %414 = and <4 x i64> %413, splat (i64 4294967295)
  %415 = lshr <4 x i64> %412, splat (i64 32)
  %416 = mul nuw <4 x i64> %414, %415
  %417 = add <8 x i32> %404, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %418 = bitcast <8 x i32> %417 to <4 x i64>
  %419 = bitcast <8 x i32> %417 to <4 x i64>
  %420 = and <4 x i64> %419, splat (i64 4294967295)
  %421 = lshr <4 x i64> %418, splat (i64 32)
  %422 = mul nuw <4 x i64> %420, %421
  %423 = add <4 x i64> %416, %410
  %424 = add <4 x i64> %423, %422
  %425 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %424)
  %426 = xor i64 %425, %393
  %427 = zext i64 %426 to i128
  %428 = mul nuw i128 %427, 15485907386658061715
  %429 = lshr i128 %428, 64
  %430 = xor i128 %429, %428
  %431 = trunc i128 %430 to i64
  %432 = add nuw nsw i64 %394, 12
  %433 = icmp slt i64 %432, %390
  br i1 %433, label %392, label %434
434:
  %435 = phi i64 [ -7046029254386353131, %389 ], [ %431, %392 ]
  %436 = shl nsw i64 %390, 3
  %437 = add nsw i64 %436, %1211
  %438 = sub nsw i64 %386, %390
  %439 = inttoptr i64 %437 to ptr
  %440 = load <8 x i32>, ptr %439, align 8
  %441 = shl i64 %438, 2
  %442 = and i64 %441, -8
  %443 = add i64 %437, -16
  %444 = add i64 %443, %442
  %445 = inttoptr i64 %444 to ptr
  %446 = load <8 x i32>, ptr %445, align 8
  %447 = shl i64 %386, 3
  %448 = add i64 %1211, -32
  %449 = add i64 %448, %447
  %450 = inttoptr i64 %449 to ptr
  %451 = load <8 x i32>, ptr %450, align 8
  %452 = add <8 x i32> %440, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %453 = bitcast <8 x i32> %452 to <4 x i64>
  %454 = bitcast <8 x i32> %452 to <4 x i64>
  %455 = and <4 x i64> %454, splat (i64 4294967295)
  %456 = lshr <4 x i64> %453, splat (i64 32)
  %457 = mul nuw <4 x i64> %455, %456
  %458 = add <8 x i32> %446, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %459 = bitcast <8 x i32> %458 to <4 x i64>
  %460 = bitcast <8 x i32> %458 to <4 x i64>
  %461 = and <4 x i64> %460, splat (i64 4294967295)
  %462 = lshr <4 x i64> %459, splat (i64 32)
  %463 = mul nuw <4 x i64> %461, %462
  %464 = add <8 x i32> %451, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %465 = bitcast <8 x i32> %464 to <4 x i64>
  %466 = bitcast <8 x i32> %464 to <4 x i64>
  %467 = and <4 x i64> %466, splat (i64 4294967295)
  %468 = lshr <4 x i64> %465, splat (i64 32)
  %469 = mul nuw <4 x i64> %467, %468
  %470 = add <4 x i64> %463, %457
  %471 = add <4 x i64> %470, %469
  %472 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %471)
  %473 = xor i64 %472, %435
  %474 = zext i64 %473 to i128
  %475 = mul nuw i128 %474, 15485907386658061715
  %476 = lshr i128 %475, 64
  %477 = xor i128 %476, %475
  %478 = trunc i128 %477 to i64
  br label %756
479:
  %480 = add nsw i64 %386, -1
  %481 = icmp slt i64 %386, 2
  br i1 %481, label %482, label %503
482:
  %483 = phi i64 [ -7046029254386353131, %503 ], [ -7046029254386353131, %479 ], [ %533, %513 ]
  %484 = and i64 %386, 1
  %485 = icmp eq i64 %484, 0
  br i1 %485, label %492, label %486
486:
  %487 = shl i64 %480, 3
  %488 = add i64 %487, %1211
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = xor i64 %490, %483
  br label %492
492:
  %493 = phi i64 [ %491, %486 ], [ %483, %482 ]
  %494 = lshr i64 %493, 32
  %495 = xor i64 %494, %493
  %496 = mul i64 %495, -2960836687051489901
  %497 = lshr i64 %496, 32
  %498 = xor i64 %497, %496
  %499 = mul i64 %498, -2960836687051489901
  %500 = lshr i64 %499, 32
  %501 = xor i64 %500, %499
  %502 = shl i64 %386, 3
  br label %756
503:
  %504 = and i64 %480, -9223372036854775807
  %505 = icmp eq i64 %504, 1
  %506 = icmp ne i64 %386, 2
  %507 = zext i1 %506 to i64
  %508 = zext i1 %505 to i64
  %509 = add nuw nsw i64 %508, %507
  %510 = icmp eq i64 %509, 0
  br i1 %510, label %482, label %511
511:
  %512 = add i64 %1211, 8
  br label %513
513:
  %514 = phi i64 [ -7046029254386353131, %511 ], [ %533, %513 ]
  %515 = phi i64 [ 0, %511 ], [ %518, %513 ]
  %516 = phi i64 [ %509, %511 ], [ %517, %513 ]
  %517 = add nsw i64 %516, -1
  %518 = add nuw nsw i64 %515, 2
  %519 = shl i64 %515, 3
  %520 = add i64 %519, %1211
  %521 = inttoptr i64 %520 to ptr
  %522 = load i64, ptr %521, align 8
  %523 = xor i64 %522, -2960836687051489901
  %524 = add i64 %512, %519
  %525 = inttoptr i64 %524 to ptr
  %526 = load i64, ptr %525, align 8
  %527 = xor i64 %526, %514
  %528 = zext i64 %523 to i128
  %529 = zext i64 %527 to i128
  %530 = mul nuw i128 %529, %528
  %531 = lshr i128 %530, 64
  %532 = xor i128 %531, %530
  %533 = trunc i128 %532 to i64
  %534 = icmp samesign ugt i64 %516, 1
  br i1 %534, label %513, label %482
535:
  %536 = icmp sgt i64 %386, 3
  br i1 %536, label %537, label %608
537:
  %538 = tail call i64 @llvm.usub.sat.i64(i64 %386, i64 12)
  %539 = icmp samesign ult i64 %386, 13
  br i1 %539, label %573, label %540
540:
  %541 = phi i64 [ %571, %540 ], [ 0, %537 ]
  %542 = phi i64 [ %570, %540 ], [ 0, %537 ]
  %543 = shl nsw i64 %541, 3
  %544 = add nsw i64 %543, %1211
  %545 = add nsw i64 %543, %764
  %546 = inttoptr i64 %544 to ptr
  %547 = load <4 x i64>, ptr %546, align 8
  %548 = add i64 %544, 32
  %549 = inttoptr i64 %548 to ptr
  %550 = load <4 x i64>, ptr %549, align 8
  %551 = add i64 %544, 64
  %552 = inttoptr i64 %551 to ptr
  %553 = load <4 x i64>, ptr %552, align 8
  %554 = inttoptr i64 %545 to ptr
  %555 = load <4 x i64>, ptr %554, align 8
  %556 = add i64 %545, 32
  %557 = inttoptr i64 %556 to ptr
  %558 = load <4 x i64>, ptr %557, align 8
  %559 = add i64 %545, 64
  %560 = inttoptr i64 %559 to ptr
  %561 = load <4 x i64>, ptr %560, align 8
  %562 = icmp ne <4 x i64> %547, %555
  %563 = icmp ne <4 x i64> %550, %558
  %564 = or <4 x i1> %562, %563
  %565 = icmp ne <4 x i64> %553, %561
  %566 = or <4 x i1> %564, %565
  %567 = bitcast <4 x i1> %566 to i4
  %568 = icmp ne i4 %567, 0
  %569 = zext i1 %568 to i64
  %570 = or i64 %542, %569
  %571 = add nuw nsw i64 %541, 12
  %572 = icmp slt i64 %571, %538
  br i1 %572, label %540, label %573
573:
  %574 = phi i64 [ 0, %537 ], [ %570, %540 ]
  %575 = shl nsw i64 %538, 3
  %576 = add nsw i64 %575, %1211
  %577 = add nsw i64 %764, %575
  %578 = sub nsw i64 %386, %538
  %579 = add nsw i64 %578, -4
  %580 = inttoptr i64 %576 to ptr
  %581 = load <4 x i64>, ptr %580, align 8
  %582 = shl i64 %579, 2
  %583 = and i64 %582, -8
  %584 = add i64 %583, %576
  %585 = inttoptr i64 %584 to ptr
  %586 = load <4 x i64>, ptr %585, align 8
  %587 = shl i64 %579, 3
  %588 = add i64 %587, %576
  %589 = inttoptr i64 %588 to ptr
  %590 = load <4 x i64>, ptr %589, align 8
  %591 = inttoptr i64 %577 to ptr
  %592 = load <4 x i64>, ptr %591, align 8
  %593 = add i64 %577, %583
  %594 = inttoptr i64 %593 to ptr
  %595 = load <4 x i64>, ptr %594, align 8
  %596 = add i64 %577, %587
  %597 = inttoptr i64 %596 to ptr
  %598 = load <4 x i64>, ptr %597, align 8
  %599 = icmp ne <4 x i64> %581, %592
  %600 = icmp ne <4 x i64> %586, %595
  %601 = or <4 x i1> %599, %600
  %602 = icmp ne <4 x i64> %590, %598
  %603 = or <4 x i1> %601, %602
  %604 = bitcast <4 x i1> %603 to i4
  %605 = icmp ne i4 %604, 0
  %606 = zext i1 %605 to i64
  %607 = or i64 %574, %606
  br label %771
608:
  %609 = and i64 %386, 2
  %610 = icmp eq i64 %609, 0
  br i1 %610, label %619, label %611
611:
  %612 = inttoptr i64 %1211 to ptr
  %613 = load <2 x i64>, ptr %612, align 8
  %614 = inttoptr i64 %764 to ptr
  %615 = load <2 x i64>, ptr %614, align 8
  %616 = icmp ne <2 x i64> %613, %615
  %617 = bitcast <2 x i1> %616 to i2
  %618 = zext i2 %617 to i64
  br label %619
619:
  %620 = phi i64 [ 16, %611 ], [ 0, %608 ]
  %621 = phi i64 [ %618, %611 ], [ 0, %608 ]
  %622 = and i64 %386, 1
  %623 = icmp eq i64 %622, 0
  br i1 %623, label %771, label %624
624:
  %625 = add i64 %620, %1211
  %626 = inttoptr i64 %625 to ptr
  %627 = load i64, ptr %626, align 8
  %628 = add i64 %620, %764
  %629 = inttoptr i64 %628 to ptr
  %630 = load i64, ptr %629, align 8
  %631 = icmp ne i64 %627, %630
  %632 = zext i1 %631 to i64
  %633 = or i64 %621, %632
  br label %771
634:
  %635 = load i64, ptr %68, align 8
  %636 = sub nsw i64 0, %767
  %637 = shl i64 %385, 3
  %638 = add i64 %635, %637
  %639 = inttoptr i64 %638 to ptr
  store i64 %636, ptr %639, align 8
  br label %938
640:
  %641 = load i64, ptr %69, align 8
  %642 = mul nsw i64 %757, %385
  %643 = add nsw i64 %641, %642
  %644 = load i64, ptr %32, align 8
  %645 = load i64, ptr %70, align 8
  %646 = inttoptr i64 %644 to ptr
  %647 = tail call i64 %646(i64 %1211, i64 %643, i64 %645)
  %648 = load i64, ptr %70, align 8
  %649 = add i64 %648, 88
  %650 = inttoptr i64 %649 to ptr
  %651 = load i64, ptr %650, align 8
  %652 = load i64, ptr %71, align 8
  br i1 %72, label %658, label %708
653:
  %654 = and i64 %719, %73
  %655 = freeze i64 %654
  %656 = icmp slt i64 %655, 0
  %657 = select i1 %656, i64 %25, i64 0
  br label %658
658:
  %659 = phi i64 [ 0, %640 ], [ %655, %653 ]
  %660 = phi i64 [ 0, %640 ], [ %657, %653 ]
  %661 = getelementptr i64, ptr %24, i64 %659
  %662 = getelementptr i64, ptr %661, i64 %660
  %663 = load i64, ptr %662, align 8
  %664 = icmp eq i64 %663, 0
  br i1 %664, label %689, label %665
665:
  %666 = phi i64 [ %682, %680 ], [ %659, %658 ]
  %667 = icmp slt i64 %666, 0
  %668 = select i1 %667, i64 %25, i64 0
  %669 = getelementptr i64, ptr %24, i64 %666
  %670 = getelementptr i64, ptr %669, i64 %668
  %671 = load i64, ptr %670, align 8
  %672 = add nsw i64 %671, -1
  br i1 %72, label %743, label %673
673:
  %674 = icmp sgt i64 %671, 0
  %675 = select i1 %674, i64 0, i64 %22
  %676 = add i64 %675, %672
  %677 = mul i64 %676, %23
  %678 = getelementptr i64, ptr %21, i64 %677
  br label %721
679:
  br i1 %732, label %743, label %680
680:
  %681 = add nsw i64 %666, 1
  %682 = and i64 %681, %73
  %683 = icmp slt i64 %682, 0
  %684 = select i1 %683, i64 %25, i64 0
  %685 = getelementptr i64, ptr %24, i64 %682
  %686 = getelementptr i64, ptr %685, i64 %684
  %687 = load i64, ptr %686, align 8
  %688 = icmp eq i64 %687, 0
  br i1 %688, label %691, label %665
689:
  %690 = icmp eq i64 %652, %22
  br i1 %690, label %1237, label %693
691:
  %692 = icmp eq i64 %652, %22
  br i1 %692, label %1237, label %694
693:
  br i1 %72, label %701, label %694
694:
  %695 = phi i64 [ %659, %693 ], [ %682, %691 ]
  %696 = icmp slt i64 %652, 0
  %697 = select i1 %696, i64 %22, i64 0
  %698 = add i64 %697, %652
  %699 = mul i64 %698, %23
  %700 = getelementptr i64, ptr %21, i64 %699
  br label %734
701:
  %702 = phi i64 [ %659, %693 ], [ %695, %734 ]
  %703 = add nsw i64 %652, 1
  %704 = icmp slt i64 %702, 0
  %705 = select i1 %704, i64 %25, i64 0
  %706 = getelementptr i64, ptr %24, i64 %702
  %707 = getelementptr i64, ptr %706, i64 %705
  store i64 %703, ptr %707, align 8
  br label %743
708:
  %709 = phi i64 [ %719, %708 ], [ 0, %640 ]
  %710 = phi i64 [ %711, %708 ], [ 0, %640 ]
  %711 = add nuw nsw i64 %710, 1
  %712 = shl i64 %710, 3
  %713 = add i64 %712, %651
  %714 = inttoptr i64 %713 to ptr
  %715 = load i64, ptr %714, align 8
  %716 = xor i64 %715, %709
  %717 = mul i64 %716, -7046029254386353131
  %718 = lshr i64 %717, 29
  %719 = xor i64 %718, %717
  %720 = icmp eq i64 %23, %711
  br i1 %720, label %653, label %708
721:
  %722 = phi i1 [ true, %673 ], [ %732, %721 ]
  %723 = phi i64 [ 0, %673 ], [ %724, %721 ]
  %724 = add nuw nsw i64 %723, 1
  %725 = getelementptr i64, ptr %678, i64 %723
  %726 = load i64, ptr %725, align 8
  %727 = shl i64 %723, 3
  %728 = add i64 %727, %651
  %729 = inttoptr i64 %728 to ptr
  %730 = load i64, ptr %729, align 8
  %731 = icmp eq i64 %726, %730
  %732 = and i1 %722, %731
  %733 = icmp eq i64 %23, %724
  br i1 %733, label %679, label %721
734:
  %735 = phi i64 [ 0, %694 ], [ %736, %734 ]
  %736 = add nuw nsw i64 %735, 1
  %737 = shl i64 %735, 3
  %738 = add i64 %737, %651
  %739 = inttoptr i64 %738 to ptr
  %740 = load i64, ptr %739, align 8
  %741 = getelementptr i64, ptr %700, i64 %735
  store i64 %740, ptr %741, align 8
  %742 = icmp eq i64 %23, %736
  br i1 %742, label %701, label %734
743:
  %744 = phi i64 [ %652, %701 ], [ %672, %665 ], [ %672, %679 ]
  %745 = icmp slt i64 %744, 0
  br i1 %745, label %1237, label %746
746:
  %747 = load i64, ptr %71, align 8
  %748 = add nuw nsw i64 %744, 1
  %749 = tail call i64 @llvm.smax.i64(i64 %748, i64 %747)
  store i64 %749, ptr %71, align 8
  %750 = icmp slt i64 %1210, 0
  %751 = select i1 %750, i64 %10, i64 0
  %752 = getelementptr i32, ptr %9, i64 %1210
  %753 = getelementptr i32, ptr %752, i64 %751
  %754 = trunc i64 %744 to i32
  store i32 %754, ptr %753, align 4
  %755 = icmp sgt i64 %386, 3
  br i1 %755, label %774, label %785
756:
  %757 = phi i64 [ %447, %434 ], [ %502, %492 ]
  %758 = phi i64 [ %478, %434 ], [ %501, %492 ]
  %759 = or i64 %758, 4294967296
  %760 = load i64, ptr %67, align 8
  %761 = and i64 %759, %760
  %762 = add i64 %757, 8
  %763 = mul i64 %761, %762
  %764 = add nsw i64 %763, %387
  %765 = add i64 %764, %757
  %766 = inttoptr i64 %765 to ptr
  %767 = load i64, ptr %766, align 8
  %768 = icmp slt i64 %767, 1
  %769 = icmp sgt i64 %767, %1210
  %770 = select i1 %768, i1 true, i1 %769
  br i1 %770, label %640, label %535
771:
  %772 = phi i64 [ %607, %573 ], [ %633, %624 ], [ %621, %619 ]
  %773 = icmp eq i64 %772, 0
  br i1 %773, label %634, label %640
774:
  %775 = phi i64 [ %782, %774 ], [ 0, %746 ]
  %776 = shl nsw i64 %775, 3
  %777 = add nsw i64 %776, %1211
  %778 = add nsw i64 %776, %764
  %779 = inttoptr i64 %777 to ptr
  %780 = load <4 x i64>, ptr %779, align 8
  %781 = inttoptr i64 %778 to ptr
  store <4 x i64> %780, ptr %781, align 8
  %782 = add nuw nsw i64 %775, 4
  %783 = add nuw nsw i64 %775, 8
  %784 = icmp sgt i64 %783, %386
  br i1 %784, label %785, label %774
785:
  %786 = phi i64 [ 0, %746 ], [ %782, %774 ]
  %787 = and i64 %386, 2
  %788 = icmp eq i64 %787, 0
  br i1 %788, label %797, label %789
789:
  %790 = shl nsw i64 %786, 3
  %791 = add nsw i64 %790, %1211
  %792 = add nsw i64 %790, %764
  %793 = inttoptr i64 %791 to ptr
  %794 = load <2 x i64>, ptr %793, align 8
  %795 = inttoptr i64 %792 to ptr
  store <2 x i64> %794, ptr %795, align 8
  %796 = add nsw i64 %786, 2
  br label %797
797:
  %798 = phi i64 [ %796, %789 ], [ %786, %785 ]
  %799 = and i64 %386, 1
  %800 = icmp eq i64 %799, 0
  br i1 %800, label %808, label %801
801:
  %802 = shl i64 %798, 3
  %803 = add i64 %802, %1211
  %804 = inttoptr i64 %803 to ptr
  %805 = load i64, ptr %804, align 8
  %806 = add i64 %802, %764
  %807 = inttoptr i64 %806 to ptr
  store i64 %805, ptr %807, align 8
  br label %808
808:
  %809 = add nsw i64 %1210, 1
  store i64 %809, ptr %766, align 8
  %810 = icmp slt i64 %643, 0
  br i1 %810, label %1237, label %811
811:
  %812 = phi i64 [ %643, %808 ], [ %1211, %382 ]
  %813 = icmp eq i64 %812, 0
  br i1 %813, label %938, label %814
814:
  br i1 %74, label %815, label %896
815:
  br i1 %54, label %816, label %858
816:
  %817 = phi i64 [ %856, %816 ], [ 0, %815 ]
  %818 = phi i64 [ %855, %816 ], [ -7046029254386353131, %815 ]
  %819 = shl nsw i64 %817, 3
  %820 = add nsw i64 %819, %812
  %821 = inttoptr i64 %820 to ptr
  %822 = load <8 x i32>, ptr %821, align 8
  %823 = add i64 %820, 32
  %824 = inttoptr i64 %823 to ptr
  %825 = load <8 x i32>, ptr %824, align 8
  %826 = add i64 %820, 64
  %827 = inttoptr i64 %826 to ptr
  %828 = load <8 x i32>, ptr %827, align 8
  %829 = add <8 x i32> %822, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %830 = bitcast <8 x i32> %829 to <4 x i64>
  %831 = bitcast <8 x i32> %829 to <4 x i64>
  %832 = and <4 x i64> %831, splat (i64 4294967295)
  %833 = lshr <4 x i64> %830, splat (i64 32)
  %834 = mul nuw <4 x i64> %832, %833
  %835 = add <8 x i32> %825, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %836 = bitcast <8 x i32> %835 to <4 x i64>
  %837 = bitcast <8 x i32> %835 to <4 x i64>
  %838 = and <4 x i64> %837, splat (i64 4294967295)
  %839 = lshr <4 x i64> %836, splat (i64 32)
  %840 = mul nuw <4 x i64> %838, %839
  %841 = add <8 x i32> %828, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %842 = bitcast <8 x i32> %841 to <4 x i64>
  %843 = bitcast <8 x i32> %841 to <4 x i64>
  %844 = and <4 x i64> %843, splat (i64 4294967295)
  %845 = lshr <4 x i64> %842, splat (i64 32)
  %846 = mul nuw <4 x i64> %844, %845
  %847 = add <4 x i64> %840, %834
  %848 = add <4 x i64> %847, %846
  %849 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %848)
  %850 = xor i64 %849, %818
  %851 = zext i64 %850 to i128
  %852 = mul nuw i128 %851, 15485907386658061715
  %853 = lshr i128 %852, 64
  %854 = xor i128 %853, %852
  %855 = trunc i128 %854 to i64
  %856 = add nuw nsw i64 %817, 12
  %857 = icmp slt i64 %856, %53
  br i1 %857, label %816, label %858
858:
  %859 = phi i64 [ -7046029254386353131, %815 ], [ %855, %816 ]
  %860 = add nsw i64 %812, %55
  %861 = inttoptr i64 %860 to ptr
  %862 = load <8 x i32>, ptr %861, align 8
  %863 = add i64 %86, %860
  %864 = inttoptr i64 %863 to ptr
  %865 = load <8 x i32>, ptr %864, align 8
  %866 = add i64 %88, %812
  %867 = inttoptr i64 %866 to ptr
  %868 = load <8 x i32>, ptr %867, align 8
  %869 = add <8 x i32> %862, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %870 = bitcast <8 x i32> %869 to <4 x i64>
  %871 = bitcast <8 x i32> %869 to <4 x i64>
  %872 = and <4 x i64> %871, splat (i64 4294967295)
  %873 = lshr <4 x i64> %870, splat (i64 32)
  %874 = mul nuw <4 x i64> %872, %873
  %875 = add <8 x i32> %865, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %876 = bitcast <8 x i32> %875 to <4 x i64>
  %877 = bitcast <8 x i32> %875 to <4 x i64>
  %878 = and <4 x i64> %877, splat (i64 4294967295)
  %879 = lshr <4 x i64> %876, splat (i64 32)
  %880 = mul nuw <4 x i64> %878, %879
  %881 = add <8 x i32> %868, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %882 = bitcast <8 x i32> %881 to <4 x i64>
  %883 = bitcast <8 x i32> %881 to <4 x i64>
  %884 = and <4 x i64> %883, splat (i64 4294967295)
  %885 = lshr <4 x i64> %882, splat (i64 32)
  %886 = mul nuw <4 x i64> %884, %885
  %887 = add <4 x i64> %880, %874
  %888 = add <4 x i64> %887, %886
  %889 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %888)
  %890 = xor i64 %889, %859
  %891 = zext i64 %890 to i128
  %892 = mul nuw i128 %891, 15485907386658061715
  %893 = lshr i128 %892, 64
  %894 = xor i128 %893, %892
  %895 = trunc i128 %894 to i64
  br label %1219
896:
  br i1 %93, label %897, label %914
897:
  %898 = phi i64 [ -7046029254386353131, %896 ], [ %936, %916 ]
  br i1 %52, label %904, label %899
899:
  %900 = add i64 %812, %83
  %901 = inttoptr i64 %900 to ptr
  %902 = load i64, ptr %901, align 8
  %903 = xor i64 %902, %898
  br label %904
904:
  %905 = phi i64 [ %903, %899 ], [ %898, %897 ]
  %906 = lshr i64 %905, 32
  %907 = xor i64 %906, %905
  %908 = mul i64 %907, -2960836687051489901
  %909 = lshr i64 %908, 32
  %910 = xor i64 %909, %908
  %911 = mul i64 %910, -2960836687051489901
  %912 = lshr i64 %911, 32
  %913 = xor i64 %912, %911
  br label %1219
914:
  %915 = add i64 %812, 8
  br label %916
916:
  %917 = phi i64 [ -7046029254386353131, %914 ], [ %936, %916 ]
  %918 = phi i64 [ 0, %914 ], [ %921, %916 ]
  %919 = phi i64 [ %82, %914 ], [ %920, %916 ]
  %920 = add nsw i64 %919, -1
  %921 = add nuw nsw i64 %918, 2
  %922 = shl i64 %918, 3
  %923 = add i64 %922, %812
  %924 = inttoptr i64 %923 to ptr
  %925 = load i64, ptr %924, align 8
  %926 = xor i64 %925, -2960836687051489901
  %927 = add i64 %915, %922
  %928 = inttoptr i64 %927 to ptr
  %929 = load i64, ptr %928, align 8
  %930 = xor i64 %929, %917
  %931 = zext i64 %926 to i128
  %932 = zext i64 %930 to i128
  %933 = mul nuw i128 %932, %931
  %934 = lshr i128 %933, 64
  %935 = xor i128 %934, %933
  %936 = trunc i128 %935 to i64
  %937 = icmp sgt i64 %919, 1
  br i1 %937, label %916, label %897
938:
  %939 = add nsw i64 %1210, 1
  br label %1193
940:
  %941 = zext i1 %1195 to i8
  br label %942
942:
  %943 = phi i64 [ %104, %1199 ], [ %1194, %940 ], [ %104, %1197 ]
  %944 = phi i8 [ 1, %1199 ], [ %941, %940 ], [ 1, %1197 ]
  %945 = icmp slt i64 %103, 0
  %946 = select i1 %945, i64 %15, i64 0
  %947 = getelementptr i8, ptr %14, i64 %103
  %948 = getelementptr i8, ptr %947, i64 %946
  store i8 %944, ptr %948, align 1
  %949 = add nsw i64 %103, 1
  %950 = icmp slt i64 %103, -1
  %951 = select i1 %950, i64 %6, i64 0
  %952 = getelementptr i64, ptr %5, i64 %949
  %953 = getelementptr i64, ptr %952, i64 %951
  store i64 %943, ptr %953, align 8
  %954 = icmp slt i64 %949, %15
  %955 = icmp slt i64 %184, 512
  %956 = select i1 %954, i1 %955, i1 false
  br i1 %956, label %102, label %957
957:
  %958 = phi i64 [ %95, %94 ], [ %103, %173 ], [ %949, %942 ]
  %959 = phi i64 [ %100, %94 ], [ %104, %173 ], [ %943, %942 ]
  %960 = load i64, ptr %0, align 8
  %961 = sub nsw i64 %959, %100
  %962 = icmp slt i64 %961, 1
  br i1 %962, label %1189, label %963
963:
  %964 = load i64, ptr %89, align 8
  %965 = load i64, ptr %90, align 8
  %966 = sub nsw i64 64, %965
  %967 = load i64, ptr %91, align 8
  %968 = load i64, ptr %40, align 8
  br label %1146
969:
  %970 = shl nsw i64 %960, 3
  %971 = icmp sgt i64 %960, 3
  %972 = and i64 %960, 2
  %973 = icmp eq i64 %972, 0
  %974 = and i64 %960, 1
  %975 = icmp eq i64 %974, 0
  %976 = tail call i64 @llvm.usub.sat.i64(i64 %960, i64 12)
  %977 = icmp sgt i64 %976, 0
  %978 = shl nsw i64 %976, 3
  %979 = sub nsw i64 %960, %976
  %980 = add nsw i64 %979, -4
  %981 = shl i64 %980, 2
  %982 = and i64 %981, -8
  %983 = shl i64 %980, 3
  br label %1179
984:
  %985 = xor i64 %1187, -1
  %986 = getelementptr i32, ptr %7, i64 %985
  %987 = load i32, ptr %986, align 4
  %988 = icmp slt i64 %1182, 0
  %989 = select i1 %988, i64 %8, i64 0
  %990 = getelementptr i32, ptr %7, i64 %1182
  %991 = getelementptr i32, ptr %990, i64 %989
  store i32 %987, ptr %991, align 4
  %992 = getelementptr i32, ptr %9, i64 %985
  %993 = load i32, ptr %992, align 4
  %994 = select i1 %988, i64 %10, i64 0
  br label %1139
995:
  %996 = load i64, ptr %89, align 8
  %997 = add i64 %996, %1184
  %998 = inttoptr i64 %997 to ptr
  %999 = load i64, ptr %998, align 8
  %1000 = load i64, ptr %91, align 8
  %1001 = load i64, ptr %90, align 8
  %1002 = load i64, ptr %40, align 8
  %1003 = shl i64 64, %1001
  %1004 = add nsw i64 %1003, -1
  %1005 = sub nsw i64 64, %1001
  %1006 = lshr i64 %999, %1005
  %1007 = shl nsw i64 %1006, 6
  %1008 = lshr i64 %999, 32
  %1009 = trunc nuw i64 %1008 to i32
  %1010 = insertelement <8 x i32> poison, i32 %1009, i64 0
  %1011 = shufflevector <8 x i32> %1010, <8 x i32> poison, <8 x i32> zeroinitializer
  %1012 = inttoptr i64 %1187 to ptr
  %1013 = add nuw nsw i64 %1187, %978
  %1014 = inttoptr i64 %1013 to ptr
  %1015 = add i64 %1013, %982
  %1016 = inttoptr i64 %1015 to ptr
  %1017 = add i64 %1013, %983
  %1018 = inttoptr i64 %1017 to ptr
  br label %1019
1019:
  %1020 = phi i64 [ %1007, %995 ], [ %1129, %1127 ]
  %1021 = add nsw i64 %1020, %1000
  %1022 = inttoptr i64 %1021 to ptr
  %1023 = load <16 x i32>, ptr %1022, align 64
  %1024 = shufflevector <16 x i32> %1023, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1025 = icmp eq <8 x i32> %1024, %1011
  %1026 = bitcast <8 x i1> %1025 to i8
  %1027 = icmp eq i8 %1026, 0
  br i1 %1027, label %1123, label %1028
1028:
  %1029 = zext i8 %1026 to i64
  br label %1030
1030:
  %1031 = phi i64 [ %1121, %1119 ], [ %1029, %1028 ]
  %1032 = tail call i64 @llvm.cttz.i64(i64 %1031, i1 false)
  %1033 = shl nuw nsw i64 %1032, 3
  %1034 = add i64 %1033, %1021
  %1035 = inttoptr i64 %1034 to ptr
  %1036 = load i64, ptr %1035, align 8
  %1037 = and i64 %1036, 4294967295
  %1038 = add nsw i64 %1037, -1
  %1039 = mul nsw i64 %970, %1038
  %1040 = add nsw i64 %1039, %1002
  br i1 %971, label %1041, label %1098
1041:
  br i1 %977, label %1042, label %1075
1042:
  %1043 = phi i64 [ %1072, %1042 ], [ 0, %1041 ]
  %1044 = phi i64 [ %1073, %1042 ], [ 0, %1041 ]
  %1045 = shl nsw i64 %1044, 3
  %1046 = add nsw i64 %1045, %1040
  %1047 = add nuw nsw i64 %1045, %1187
  %1048 = inttoptr i64 %1046 to ptr
  %1049 = load <4 x i64>, ptr %1048, align 8
  %1050 = add i64 %1046, 32
  %1051 = inttoptr i64 %1050 to ptr
  %1052 = load <4 x i64>, ptr %1051, align 8
  %1053 = add i64 %1046, 64
  %1054 = inttoptr i64 %1053 to ptr
  %1055 = load <4 x i64>, ptr %1054, align 8
  %1056 = inttoptr i64 %1047 to ptr
  %1057 = load <4 x i64>, ptr %1056, align 8
  %1058 = add nuw i64 %1047, 32
  %1059 = inttoptr i64 %1058 to ptr
  %1060 = load <4 x i64>, ptr %1059, align 8
  %1061 = add nuw i64 %1047, 64
  %1062 = inttoptr i64 %1061 to ptr
  %1063 = load <4 x i64>, ptr %1062, align 8
  %1064 = icmp ne <4 x i64> %1049, %1057
  %1065 = icmp ne <4 x i64> %1052, %1060
  %1066 = or <4 x i1> %1064, %1065
  %1067 = icmp ne <4 x i64> %1055, %1063
  %1068 = or <4 x i1> %1066, %1067
  %1069 = bitcast <4 x i1> %1068 to i4
  %1070 = icmp ne i4 %1069, 0
  %1071 = zext i1 %1070 to i64
  %1072 = or i64 %1043, %1071
  %1073 = add nuw nsw i64 %1044, 12
  %1074 = icmp slt i64 %1073, %976
  br i1 %1074, label %1042, label %1075
1075:
  %1076 = phi i64 [ 0, %1041 ], [ %1072, %1042 ]
  %1077 = add nsw i64 %1040, %978
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load <4 x i64>, ptr %1078, align 8
  %1080 = add i64 %1077, %982
  %1081 = inttoptr i64 %1080 to ptr
  %1082 = load <4 x i64>, ptr %1081, align 8
  %1083 = add i64 %1077, %983
  %1084 = inttoptr i64 %1083 to ptr
  %1085 = load <4 x i64>, ptr %1084, align 8
  %1086 = load <4 x i64>, ptr %1014, align 8
  %1087 = load <4 x i64>, ptr %1016, align 8
  %1088 = load <4 x i64>, ptr %1018, align 8
  %1089 = icmp ne <4 x i64> %1079, %1086
  %1090 = icmp ne <4 x i64> %1082, %1087
  %1091 = or <4 x i1> %1089, %1090
  %1092 = icmp ne <4 x i64> %1085, %1088
  %1093 = or <4 x i1> %1091, %1092
  %1094 = bitcast <4 x i1> %1093 to i4
  %1095 = icmp ne i4 %1094, 0
  %1096 = zext i1 %1095 to i64
  %1097 = or i64 %1076, %1096
  br label %1130
1098:
  br i1 %973, label %1106, label %1099
1099:
  %1100 = inttoptr i64 %1040 to ptr
  %1101 = load <2 x i64>, ptr %1100, align 8
  %1102 = load <2 x i64>, ptr %1012, align 8
  %1103 = icmp ne <2 x i64> %1101, %1102
  %1104 = bitcast <2 x i1> %1103 to i2
  %1105 = zext i2 %1104 to i64
  br label %1106
1106:
  %1107 = phi i64 [ %1105, %1099 ], [ 0, %1098 ]
  %1108 = phi i64 [ 16, %1099 ], [ 0, %1098 ]
  br i1 %975, label %1130, label %1109
1109:
  %1110 = add i64 %1108, %1040
  %1111 = inttoptr i64 %1110 to ptr
  %1112 = load i64, ptr %1111, align 8
  %1113 = add nuw i64 %1108, %1187
  %1114 = inttoptr i64 %1113 to ptr
  %1115 = load i64, ptr %1114, align 8
  %1116 = icmp ne i64 %1112, %1115
  %1117 = zext i1 %1116 to i64
  %1118 = or i64 %1107, %1117
  br label %1130
1119:
  %1120 = add nsw i64 %1031, -1
  %1121 = and i64 %1120, %1031
  %1122 = icmp eq i64 %1121, 0
  br i1 %1122, label %1123, label %1030
1123:
  %1124 = icmp eq <8 x i32> %1024, zeroinitializer
  %1125 = bitcast <8 x i1> %1124 to i8
  %1126 = icmp eq i8 %1125, 0
  br i1 %1126, label %1127, label %1135
1127:
  %1128 = add nsw i64 %1020, 64
  %1129 = and i64 %1128, %1004
  br label %1019
1130:
  %1131 = phi i64 [ %1097, %1075 ], [ %1118, %1109 ], [ %1107, %1106 ]
  %1132 = icmp eq i64 %1131, 0
  br i1 %1132, label %1133, label %1119
1133:
  %1134 = trunc i64 %1038 to i32
  br label %1135
1135:
  %1136 = phi i32 [ %1134, %1133 ], [ -1, %1123 ]
  %1137 = icmp slt i64 %1182, 0
  %1138 = select i1 %1137, i64 %8, i64 0
  br label %1139
1139:
  %1140 = phi ptr [ %7, %1135 ], [ %9, %984 ]
  %1141 = phi i64 [ %1138, %1135 ], [ %994, %984 ]
  %1142 = phi i32 [ %1136, %1135 ], [ %993, %984 ]
  %1143 = getelementptr i32, ptr %1140, i64 %1182
  %1144 = getelementptr i32, ptr %1143, i64 %1141
  store i32 %1142, ptr %1144, align 4
  %1145 = icmp eq i64 %961, %1181
  br i1 %1145, label %1189, label %1179
1146:
  %1147 = phi i64 [ 0, %963 ], [ %1148, %1146 ]
  %1148 = add nuw nsw i64 %1147, 1
  %1149 = shl i64 %1147, 3
  %1150 = add i64 %1149, %964
  %1151 = inttoptr i64 %1150 to ptr
  %1152 = load i64, ptr %1151, align 8
  %1153 = lshr i64 %1152, %966
  %1154 = shl nsw i64 %1153, 6
  %1155 = add nsw i64 %1154, %967
  %1156 = inttoptr i64 %1155 to ptr
  %1157 = load <16 x i32>, ptr %1156, align 64
  %1158 = shufflevector <16 x i32> %1157, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1159 = lshr i64 %1152, 32
  %1160 = trunc nuw i64 %1159 to i32
  %1161 = insertelement <8 x i32> poison, i32 %1160, i64 0
  %1162 = shufflevector <8 x i32> %1161, <8 x i32> poison, <8 x i32> zeroinitializer
  %1163 = icmp eq <8 x i32> %1158, %1162
  %1164 = bitcast <8 x i1> %1163 to i8
  %1165 = zext i8 %1164 to i64
  %1166 = tail call i64 @llvm.cttz.i64(i64 %1165, i1 false)
  %1167 = shl nuw nsw i64 %1166, 3
  %1168 = and i64 %1167, 56
  %1169 = add i64 %1168, %1155
  %1170 = inttoptr i64 %1169 to ptr
  %1171 = load i64, ptr %1170, align 8
  %1172 = shl i64 %1171, 3
  %1173 = and i64 %1172, 34359738360
  %1174 = add nsw i64 %1173, -8
  %1175 = mul nsw i64 %1174, %960
  %1176 = add nsw i64 %1175, %968
  %1177 = inttoptr i64 %1176 to ptr
  tail call void @llvm.prefetch.p0(ptr %1177, i32 0, i32 3, i32 1)
  %1178 = icmp eq i64 %961, %1148
  br i1 %1178, label %969, label %1146
1179:
  %1180 = phi i64 [ 0, %969 ], [ %1181, %1139 ]
  %1181 = add nuw nsw i64 %1180, 1
  %1182 = add nsw i64 %1180, %100
  %1183 = load i64, ptr %68, align 8
  %1184 = shl i64 %1180, 3
  %1185 = add i64 %1183, %1184
  %1186 = inttoptr i64 %1185 to ptr
  %1187 = load i64, ptr %1186, align 8
  %1188 = icmp slt i64 %1187, 0
  br i1 %1188, label %984, label %995
1189:
  %1190 = icmp slt i64 %958, %15
  br i1 %1190, label %94, label %1191
1191:
  %1192 = phi i64 [ %35, %28 ], [ %958, %1189 ]
  store i64 %1192, ptr %26, align 8
  br label %1237
1193:
  %1194 = phi i64 [ %939, %938 ], [ %1210, %1216 ]
  %1195 = phi i1 [ %383, %938 ], [ %1209, %1216 ]
  %1196 = icmp sgt i64 %1212, 1
  br i1 %1196, label %1208, label %940
1197:
  %1198 = xor i1 %47, %186
  br i1 %1198, label %942, label %1199
1199:
  %1200 = srem i64 %185, %31
  %1201 = sub nsw i64 0, %1200
  %1202 = select i1 %186, i64 %1200, i64 %1201
  %1203 = icmp sgt i64 %1202, 0
  %1204 = sdiv i64 %185, %31
  %1205 = zext i1 %1203 to i64
  %1206 = add i64 %1204, %1205
  %1207 = icmp sgt i64 %1206, 0
  br i1 %1207, label %1208, label %942
1208:
  %1209 = phi i1 [ %1195, %1193 ], [ true, %1199 ]
  %1210 = phi i64 [ %1194, %1193 ], [ %104, %1199 ]
  %1211 = phi i64 [ %1214, %1193 ], [ %183, %1199 ]
  %1212 = phi i64 [ %1213, %1193 ], [ %1206, %1199 ]
  %1213 = add nsw i64 %1212, -1
  %1214 = add i64 %1211, %31
  %1215 = load i64, ptr %41, align 8
  br i1 %48, label %187, label %250
1216:
  %1217 = phi i64 [ %249, %221 ], [ %271, %262 ], [ %260, %259 ]
  %1218 = icmp eq i64 %1217, 0
  br i1 %1218, label %1193, label %272
1219:
  %1220 = phi i64 [ %895, %858 ], [ %913, %904 ]
  %1221 = or i64 %1220, 4294967296
  %1222 = load i64, ptr %89, align 8
  %1223 = sub nsw i64 %1210, %100
  %1224 = shl i64 %1223, 3
  %1225 = add i64 %1222, %1224
  %1226 = inttoptr i64 %1225 to ptr
  store i64 %1221, ptr %1226, align 8
  %1227 = load i64, ptr %68, align 8
  %1228 = add i64 %1227, %1224
  %1229 = inttoptr i64 %1228 to ptr
  store i64 %812, ptr %1229, align 8
  %1230 = load i64, ptr %90, align 8
  %1231 = sub nsw i64 64, %1230
  %1232 = lshr i64 %1221, %1231
  %1233 = shl nsw i64 %1232, 6
  %1234 = load i64, ptr %91, align 8
  %1235 = add nsw i64 %1233, %1234
  %1236 = inttoptr i64 %1235 to ptr
  tail call void @llvm.prefetch.p0(ptr %1236, i32 0, i32 3, i32 1)
  br label %938
1237:
  %1238 = phi i64 [ -3, %375 ], [ 0, %1191 ], [ -2, %175 ], [ -4, %808 ], [ -4, %689 ], [ -4, %691 ], [ -4, %743 ], [ -3, %320 ], [ -3, %318 ], [ -1, %102 ], [ -5, %177 ], [ undef, %180 ]
  ret i64 %1238
}
define i64 @mark_reaching(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %27, label %91
19:
  %20 = zext nneg i32 %95 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %25
25:
  %26 = icmp eq i64 %17, %93
  br i1 %26, label %27, label %91
27:
  %28 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %29 = icmp slt i64 %5, 1
  br i1 %29, label %46, label %30
30:
  %31 = load i64, ptr %6, align 8
  br label %97
32:
  %33 = icmp sgt i64 %107, 1
  br i1 %33, label %106, label %136
34:
  %35 = zext nneg i32 %134 to i64
  %36 = getelementptr i64, ptr %6, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %37
  %41 = getelementptr i32, ptr %40, i64 %39
  store i32 %124, ptr %41, align 4
  %42 = load i64, ptr %36, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %36, align 8
  br label %44
44:
  %45 = icmp samesign ugt i64 %126, 1
  br i1 %45, label %125, label %32
46:
  store i64 0, ptr %6, align 8
  br label %170
47:
  store i64 0, ptr %6, align 8
  br label %143
48:
  %49 = or i8 %148, 16
  store i8 %49, ptr %147, align 1
  %50 = icmp slt i64 %144, 0
  %51 = select i1 %50, i64 %11, i64 0
  %52 = getelementptr i32, ptr %10, i64 %144
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %145 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %144, 1
  br label %56
56:
  %57 = phi i64 [ %55, %48 ], [ %144, %143 ]
  %58 = icmp eq i64 %5, %146
  br i1 %58, label %59, label %143
59:
  %60 = icmp sgt i64 %57, 0
  br i1 %60, label %61, label %170
61:
  %62 = phi i64 [ %66, %88 ], [ 0, %59 ]
  %63 = phi i64 [ %89, %88 ], [ %57, %59 ]
  %64 = getelementptr i32, ptr %10, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nuw nsw i64 %62, 1
  %67 = sext i32 %65 to i64
  %68 = icmp slt i32 %65, 0
  %69 = select i1 %68, i64 %7, i64 0
  %70 = getelementptr i64, ptr %6, i64 %69
  %71 = getelementptr i64, ptr %70, i64 %67
  %72 = load i64, ptr %71, align 8
  %73 = icmp slt i32 %65, -1
  %74 = select i1 %73, i64 %7, i64 0
  %75 = getelementptr i64, ptr %6, i64 %67
  %76 = getelementptr i8, ptr %75, i64 8
  %77 = getelementptr i64, ptr %76, i64 %74
  %78 = load i64, ptr %77, align 8
  %79 = sub i64 %78, %72
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %88, label %151
81:
  %82 = or disjoint i8 %167, 16
  store i8 %82, ptr %166, align 1
  %83 = getelementptr i32, ptr %10, i64 %152
  store i32 %161, ptr %83, align 4
  %84 = add nuw nsw i64 %152, 1
  br label %85
85:
  %86 = phi i64 [ %152, %151 ], [ %84, %81 ]
  %87 = icmp samesign ugt i64 %153, 1
  br i1 %87, label %151, label %88
88:
  %89 = phi i64 [ %63, %61 ], [ %86, %85 ]
  %90 = icmp slt i64 %66, %89
  br i1 %90, label %61, label %170
91:
  %92 = phi i64 [ %93, %25 ], [ 0, %12 ]
  %93 = add nuw nsw i64 %92, 1
  %94 = getelementptr i32, ptr %2, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp sgt i32 %95, -1
  br i1 %96, label %19, label %25
97:
  %98 = phi i64 [ %31, %30 ], [ %104, %97 ]
  %99 = phi i64 [ 0, %30 ], [ %100, %97 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = getelementptr i64, ptr %6, i64 %99
  %102 = getelementptr i8, ptr %101, i64 8
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %98, %103
  store i64 %104, ptr %102, align 8
  %105 = icmp eq i64 %5, %100
  br i1 %105, label %106, label %97
106:
  %107 = phi i64 [ %110, %32 ], [ %28, %97 ]
  %108 = phi i64 [ %109, %32 ], [ %5, %97 ]
  %109 = add i64 %108, -1
  %110 = add nsw i64 %107, -1
  %111 = icmp slt i64 %109, 0
  %112 = select i1 %111, i64 %1, i64 0
  %113 = getelementptr i64, ptr %0, i64 %109
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = icmp ugt i64 %108, -9223372036854775808
  %117 = select i1 %116, i64 %1, i64 0
  %118 = getelementptr i8, ptr %113, i64 8
  %119 = getelementptr i64, ptr %118, i64 %117
  %120 = load i64, ptr %119, align 8
  %121 = sub i64 %120, %115
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %32, label %123
123:
  %124 = trunc i64 %109 to i32
  br label %125
125:
  %126 = phi i64 [ %121, %123 ], [ %128, %44 ]
  %127 = phi i64 [ %115, %123 ], [ %129, %44 ]
  %128 = add nsw i64 %126, -1
  %129 = add i64 %127, 1
  %130 = icmp slt i64 %127, 0
  %131 = select i1 %130, i64 %3, i64 0
  %132 = getelementptr i32, ptr %2, i64 %127
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = load i32, ptr %133, align 4
  %135 = icmp sgt i32 %134, -1
  br i1 %135, label %34, label %44
136:
  %137 = phi i64 [ %138, %136 ], [ %5, %32 ]
  %138 = add i64 %137, -1
  %139 = getelementptr i64, ptr %6, i64 %137
  %140 = getelementptr i8, ptr %139, i64 -8
  %141 = load i64, ptr %140, align 8
  store i64 %141, ptr %139, align 8
  %142 = icmp samesign ugt i64 %137, 1
  br i1 %142, label %136, label %47
143:
  %144 = phi i64 [ %57, %56 ], [ 0, %47 ]
  %145 = phi i64 [ %146, %56 ], [ 0, %47 ]
  %146 = add nuw nsw i64 %145, 1
  %147 = getelementptr i8, ptr %4, i64 %145
  %148 = load i8, ptr %147, align 1
  %149 = and i8 %148, 4
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %56, label %48
151:
  %152 = phi i64 [ %86, %85 ], [ %63, %61 ]
  %153 = phi i64 [ %155, %85 ], [ %79, %61 ]
  %154 = phi i64 [ %156, %85 ], [ %72, %61 ]
  %155 = add nsw i64 %153, -1
  %156 = add i64 %154, 1
  %157 = icmp slt i64 %154, 0
  %158 = select i1 %157, i64 %9, i64 0
  %159 = getelementptr i32, ptr %8, i64 %154
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = load i32, ptr %160, align 4
  %162 = sext i32 %161 to i64
  %163 = icmp slt i32 %161, 0
  %164 = select i1 %163, i64 %5, i64 0
  %165 = getelementptr i8, ptr %4, i64 %164
  %166 = getelementptr i8, ptr %165, i64 %162
  %167 = load i8, ptr %166, align 1
  %168 = and i8 %167, 16
  %169 = icmp eq i8 %168, 0
  br i1 %169, label %81, label %85
170:
  %171 = phi i64 [ %57, %59 ], [ 0, %46 ], [ %89, %88 ]
  ret i64 %171
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)

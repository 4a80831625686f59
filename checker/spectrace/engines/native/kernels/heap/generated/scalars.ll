; made from dc3a006ec37f1994f5ffc895d909bc2fca36e7fbc6f6d99557e117bf00eb7b7e
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [6 x i64] [i64 34, i64 92, i64 110, i64 116, i64 114, i64 102], align 8
@1 = private constant [6 x i64] [i64 34, i64 92, i64 10, i64 9, i64 13, i64 12], align 8
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = shl i64 %3, 32
  %6 = xor i64 %5, -7046029254386353131
  %7 = icmp sgt i64 %3, 3
  br i1 %7, label %8, label %31
8:
  %9 = add i64 %2, 8
  br label %10
10:
  %11 = phi i64 [ %27, %10 ], [ %6, %8 ]
  %12 = phi i64 [ %28, %10 ], [ 0, %8 ]
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 4
  %17 = xor i64 %16, -6884282663029611473
  %18 = add i64 %9, %13
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 4
  %21 = xor i64 %20, %11
  %22 = zext i64 %17 to i128
  %23 = zext i64 %21 to i128
  %24 = mul nuw i128 %23, %22
  %25 = lshr i128 %24, 64
  %26 = xor i128 %25, %24
  %27 = trunc i128 %26 to i64
  %28 = add nuw nsw i64 %12, 4
  %29 = add nuw nsw i64 %12, 8
  %30 = icmp sgt i64 %29, %3
  br i1 %30, label %31, label %10
31:
  %32 = phi i64 [ %6, %4 ], [ %27, %10 ]
  %33 = phi i64 [ 0, %4 ], [ %28, %10 ]
  %34 = icmp slt i64 %33, %3
  br i1 %34, label %35, label %143
35:
  %36 = phi i64 [ %48, %35 ], [ %32, %31 ]
  %37 = phi i64 [ %49, %35 ], [ %33, %31 ]
  %38 = shl i64 %37, 2
  %39 = add i64 %38, %2
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = xor i64 %36, %42
  %44 = zext i64 %43 to i128
  %45 = mul nuw i128 %44, 15485907386658061715
  %46 = lshr i128 %45, 64
  %47 = xor i128 %46, %45
  %48 = trunc i128 %47 to i64
  %49 = add nuw nsw i64 %37, 1
  %50 = icmp eq i64 %49, %3
  br i1 %50, label %143, label %35
51:
  %52 = phi i64 [ %150, %143 ], [ %142, %138 ]
  %53 = phi i64 [ %154, %143 ], [ %141, %138 ]
  %54 = inttoptr i64 %53 to ptr
  %55 = load atomic i64, ptr %54 acquire, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %100
57:
  %58 = cmpxchg ptr %156, i64 0, i64 1 acq_rel acquire, align 8
  %59 = extractvalue { i64, i1 } %58, 1
  br i1 %59, label %63, label %60
60:
  %61 = cmpxchg ptr %156, i64 0, i64 1 acq_rel acquire, align 8
  %62 = extractvalue { i64, i1 } %61, 1
  br i1 %62, label %63, label %60
63:
  %64 = load i64, ptr %158, align 8
  %65 = load i64, ptr %159, align 8
  %66 = add nsw i64 %64, %162
  %67 = load i64, ptr %164, align 8
  %68 = icmp sgt i64 %66, %67
  br i1 %68, label %89, label %69
69:
  %70 = load i64, ptr %166, align 8
  %71 = icmp slt i64 %65, %70
  br i1 %71, label %72, label %89
72:
  %73 = load i64, ptr %54, align 8
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %75, label %89
75:
  %76 = trunc i64 %65 to i32
  %77 = add i64 %64, 32
  %78 = inttoptr i64 %77 to ptr
  store i32 %76, ptr %78, align 4
  %79 = add i64 %64, 36
  %80 = inttoptr i64 %79 to ptr
  store i32 %167, ptr %80, align 4
  br i1 %168, label %83, label %81
81:
  %82 = add i64 %64, 40
  br label %90
83:
  %84 = xor i64 %65, -1
  %85 = shl i64 %84, 3
  %86 = add i64 %85, %1
  %87 = inttoptr i64 %86 to ptr
  store i64 %64, ptr %87, align 8
  store i64 %66, ptr %158, align 8
  %88 = add nsw i64 %65, 1
  store atomic i64 %88, ptr %159 release, align 8
  store atomic i64 %64, ptr %54 release, align 8
  br label %89
89:
  store atomic i64 0, ptr %156 release, align 8
  br label %100
90:
  %91 = phi i64 [ 0, %81 ], [ %92, %90 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = shl i64 %91, 2
  %94 = add i64 %93, %2
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = add i64 %82, %93
  %98 = inttoptr i64 %97 to ptr
  store i32 %96, ptr %98, align 4
  %99 = icmp eq i64 %3, %92
  br i1 %99, label %83, label %90
100:
  %101 = load atomic i64, ptr %54 acquire, align 8
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %103, label %105
103:
  %104 = phi i64 [ %137, %133 ], [ -1, %100 ]
  store i64 %104, ptr %0, align 8
  ret void
105:
  %106 = add i64 %101, 36
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = zext i32 %108 to i64
  %110 = icmp eq i64 %3, %109
  br i1 %110, label %111, label %138
111:
  %112 = add nsw i64 %101, 40
  br label %113
113:
  %114 = phi i64 [ 0, %111 ], [ %131, %130 ]
  %115 = shl nsw i64 %114, 2
  %116 = add nsw i64 %112, %115
  %117 = add nsw i64 %115, %2
  %118 = inttoptr i64 %116 to ptr
  %119 = load <8 x i32>, ptr %118, align 4
  %120 = inttoptr i64 %117 to ptr
  %121 = load <8 x i32>, ptr %120, align 4
  %122 = icmp ne <8 x i32> %119, %121
  %123 = bitcast <8 x i1> %122 to i8
  %124 = icmp eq i8 %123, 0
  br i1 %124, label %130, label %125
125:
  %126 = tail call i8 @llvm.cttz.i8(i8 %123, i1 true)
  %127 = zext nneg i8 %126 to i64
  %128 = or disjoint i64 %114, %127
  %129 = icmp slt i64 %128, %3
  br i1 %129, label %138, label %133
130:
  %131 = add nuw nsw i64 %114, 8
  %132 = icmp slt i64 %131, %3
  br i1 %132, label %113, label %133
133:
  %134 = add i64 %101, 32
  %135 = inttoptr i64 %134 to ptr
  %136 = load i32, ptr %135, align 4
  %137 = zext i32 %136 to i64
  br label %103
138:
  %139 = shl nuw nsw i64 %52, 3
  %140 = and i64 %139, 24
  %141 = add nsw i64 %101, %140
  %142 = lshr i64 %52, 2
  br label %51
143:
  %144 = phi i64 [ %32, %31 ], [ %48, %35 ]
  %145 = zext i64 %144 to i128
  %146 = mul nuw i128 %145, 15485907386658061715
  %147 = lshr i128 %146, 64
  %148 = xor i128 %147, %146
  %149 = trunc i128 %148 to i64
  %150 = and i64 %149, 4294967295
  %151 = lshr i64 %149, 13
  %152 = and i64 %151, 524280
  %153 = add i64 %1, 64
  %154 = add i64 %153, %152
  %155 = add i64 %1, 32
  %156 = inttoptr i64 %155 to ptr
  %157 = add i64 %1, 8
  %158 = inttoptr i64 %157 to ptr
  %159 = inttoptr i64 %1 to ptr
  %160 = shl i64 %3, 2
  %161 = add i64 %160, 47
  %162 = and i64 %161, -8
  %163 = add i64 %1, 16
  %164 = inttoptr i64 %163 to ptr
  %165 = add i64 %1, 24
  %166 = inttoptr i64 %165 to ptr
  %167 = trunc i64 %3 to i32
  %168 = icmp slt i64 %3, 1
  br label %51
}
define i64 @rank_atom(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @2(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @calculate_any(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = and i64 %2, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 255
  %9 = icmp eq i64 %8, 10
  %10 = or i1 %7, %9
  br i1 %10, label %11, label %17
11:
  %12 = and i64 %3, 1
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %3, 255
  %15 = icmp eq i64 %14, 10
  %16 = or i1 %13, %15
  br i1 %16, label %22, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %205
22:
  br i1 %7, label %23, label %26
23:
  %24 = shl i64 %2, 32
  %25 = ashr i64 %24, 33
  br label %156
26:
  %27 = ashr i64 %2, 32
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %29, label %156
29:
  %30 = add i64 %0, 32
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = add i64 %32, 200
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = lshr i64 %2, 8
  %37 = xor i64 %36, -1
  %38 = shl nsw i64 %37, 3
  %39 = add i64 %35, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add nsw i64 %41, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = sext i32 %44 to i64
  br label %156
46:
  %47 = sub nsw i64 %157, %182
  br label %205
48:
  %49 = add nsw i64 %182, %157
  br label %104
50:
  %51 = sub nsw i64 %157, %182
  br label %104
52:
  %53 = mul nsw i64 %182, %157
  br label %104
54:
  %55 = icmp eq i64 %183, 3
  %56 = icmp sgt i64 %182, 0
  %57 = select i1 %55, i1 %56, i1 false
  br i1 %57, label %74, label %58
58:
  %59 = icmp eq i64 %183, 4
  %60 = select i1 %59, i1 %56, i1 false
  br i1 %60, label %83, label %61
61:
  switch i64 %183, label %184 [
    i64 5, label %62
    i64 6, label %64
    i64 7, label %66
    i64 8, label %68
  ]
62:
  %63 = and i64 %182, %157
  br label %104
64:
  %65 = or i64 %182, %157
  br label %104
66:
  %67 = xor i64 %182, %157
  br label %104
68:
  %69 = and i64 %157, 4294967295
  %70 = and i64 %182, 31
  %71 = lshr i64 %69, %70
  %72 = shl nuw i64 %71, 32
  %73 = ashr exact i64 %72, 32
  br label %104
74:
  %75 = trunc nsw i64 %157 to i32
  %76 = trunc nuw nsw i64 %182 to i32
  %77 = sdiv i32 %75, %76
  %78 = sext i32 %77 to i64
  %79 = srem i32 %75, %76
  %80 = ashr i32 %79, 31
  %81 = sext i32 %80 to i64
  %82 = add nsw i64 %81, %78
  br label %104
83:
  %84 = trunc nsw i64 %157 to i32
  %85 = trunc nuw nsw i64 %182 to i32
  %86 = srem i32 %84, %85
  %87 = sext i32 %86 to i64
  %88 = xor i64 %182, %87
  %89 = icmp slt i64 %88, 0
  %90 = select i1 %89, i64 %182, i64 0
  %91 = add nsw i64 %90, %87
  br label %104
92:
  %93 = icmp ne i64 %183, 9
  %94 = select i1 %93, i1 true, i1 %185
  %95 = or i64 %182, %157
  %96 = icmp eq i64 %95, 0
  %97 = select i1 %94, i1 true, i1 %96
  br i1 %97, label %109, label %98
98:
  %99 = icmp eq i64 %182, 0
  br i1 %99, label %114, label %100
100:
  %101 = and i64 %182, 1
  %102 = or disjoint i64 %101, 32
  %103 = tail call i64 @llvm.umin.i64(i64 %102, i64 %182)
  br label %196
104:
  %105 = phi i64 [ %195, %187 ], [ %73, %68 ], [ %49, %48 ], [ %51, %50 ], [ %53, %52 ], [ %82, %74 ], [ %91, %83 ], [ %63, %62 ], [ %65, %64 ], [ %67, %66 ], [ %203, %196 ]
  %106 = trunc nsw i64 %105 to i32
  %107 = add i64 %105, 2147483648
  %108 = icmp ult i64 %107, 4294967296
  br i1 %108, label %114, label %109
109:
  %110 = add i64 %0, 40
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %111, align 8
  br label %205
114:
  %115 = phi i32 [ %106, %104 ], [ 1, %98 ]
  %116 = phi i64 [ %105, %104 ], [ 1, %98 ]
  %117 = and i64 %1, 16
  %118 = icmp ne i64 %117, 0
  %119 = tail call i64 @llvm.abs.i64(i64 %116, i1 true)
  %120 = icmp samesign ugt i64 %119, 1073741823
  %121 = select i1 %118, i1 %120, i1 false
  br i1 %121, label %122, label %125
122:
  %123 = shl nsw i64 %116, 32
  %124 = or disjoint i64 %123, 10
  br label %205
125:
  %126 = add nsw i64 %116, 1073741824
  %127 = icmp ult i64 %126, 2147483648
  br i1 %127, label %128, label %132
128:
  %129 = shl nsw i64 %116, 1
  %130 = and i64 %129, 4294967294
  %131 = or disjoint i64 %130, 1
  br label %205
132:
  %133 = add i64 %0, 48
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = inttoptr i64 %135 to ptr
  store i32 %115, ptr %136, align 4
  store i64 %135, ptr %134, align 8
  %137 = add i64 %0, 40
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %141, label %205
141:
  %142 = add i64 %0, 32
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = add i64 %144, 200
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %147, i64 %135, i64 1)
  %148 = load i64, ptr %5, align 8
  %149 = icmp sgt i64 %148, -1
  br i1 %149, label %150, label %153
150:
  %151 = shl i64 %148, 8
  %152 = or disjoint i64 %151, 10
  br label %205
153:
  %154 = load i64, ptr %138, align 8
  %155 = or i64 %154, 1
  store i64 %155, ptr %138, align 8
  br label %205
156:
  %157 = phi i64 [ %25, %23 ], [ %45, %29 ], [ %27, %26 ]
  br i1 %13, label %158, label %161
158:
  %159 = shl i64 %3, 32
  %160 = ashr i64 %159, 33
  br label %181
161:
  %162 = ashr i64 %3, 32
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %164, label %181
164:
  %165 = add i64 %0, 32
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %167, 200
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = lshr i64 %3, 8
  %172 = xor i64 %171, -1
  %173 = shl nsw i64 %172, 3
  %174 = add i64 %170, %173
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = add nsw i64 %176, 40
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = sext i32 %179 to i64
  br label %181
181:
  %182 = phi i64 [ %160, %158 ], [ %180, %164 ], [ %162, %161 ]
  %183 = and i64 %1, -17
  switch i64 %183, label %54 [
    i64 10, label %46
    i64 0, label %48
    i64 1, label %50
    i64 2, label %52
  ]
184:
  %185 = icmp slt i64 %182, 0
  %186 = select i1 %55, i1 %185, i1 false
  br i1 %186, label %187, label %92
187:
  %188 = sdiv i64 %157, %182
  %189 = srem i64 %157, %182
  %190 = xor i64 %189, %182
  %191 = icmp slt i64 %190, 0
  %192 = icmp ne i64 %189, 0
  %193 = and i1 %192, %191
  %194 = sext i1 %193 to i64
  %195 = add nsw i64 %188, %194
  br label %104
196:
  %197 = phi i64 [ %203, %196 ], [ 1, %100 ]
  %198 = phi i64 [ %199, %196 ], [ %103, %100 ]
  %199 = add nsw i64 %198, -1
  %200 = tail call i64 @llvm.abs.i64(i64 %197, i1 false)
  %201 = icmp slt i64 %200, 2147483649
  %202 = select i1 %201, i64 %157, i64 1
  %203 = mul nsw i64 %202, %197
  %204 = icmp samesign ugt i64 %198, 1
  br i1 %204, label %196, label %104
205:
  %206 = phi i64 [ %47, %46 ], [ 0, %109 ], [ 0, %17 ], [ %124, %122 ], [ %131, %128 ], [ 0, %132 ], [ %152, %150 ], [ 0, %153 ]
  ret i64 %206
}
define internal fastcc i32 @3(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, i64 %2, i64 %3) nounwind {
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  store ptr null, ptr %7, align 8
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  store ptr null, ptr %9, align 8
  %10 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %11 = ptrtoint ptr %10 to i64
  %12 = add i64 %2, 128
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp sgt i64 %14, %11
  br i1 %15, label %24, label %16
16:
  %17 = add i64 %2, 48
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %2, 120
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp sgt i64 %19, %22
  br i1 %23, label %24, label %29
24:
  %25 = add i64 %2, 40
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = or i64 %27, 1
  store i64 %28, ptr %26, align 8
  store ptr null, ptr %0, align 8
  br label %247
29:
  %30 = and i64 %3, 1
  %31 = icmp ne i64 %30, 0
  %32 = and i64 %3, 255
  %33 = icmp eq i64 %32, 10
  %34 = or i1 %31, %33
  br i1 %34, label %35, label %59
35:
  br i1 %31, label %36, label %39
36:
  %37 = shl i64 %3, 32
  %38 = ashr i64 %37, 33
  br label %249
39:
  %40 = ashr i64 %3, 32
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %42, label %249
42:
  %43 = add i64 %2, 32
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %45, 200
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = lshr i64 %3, 8
  %50 = xor i64 %49, -1
  %51 = shl nsw i64 %50, 3
  %52 = add i64 %48, %51
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = add nsw i64 %54, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = load i32, ptr %56, align 4
  %58 = sext i32 %57 to i64
  br label %249
59:
  %60 = and i64 %3, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 254
  %63 = and i64 %62, %3
  %64 = icmp eq i64 %63, 2
  br i1 %64, label %65, label %77
65:
  %66 = icmp eq i64 %3, 258
  %67 = select i1 %66, i64 1163219540, i64 297750249798
  br label %68
68:
  %69 = phi i64 [ %19, %65 ], [ %74, %68 ]
  %70 = phi i64 [ %67, %65 ], [ %75, %68 ]
  %71 = trunc i64 %70 to i32
  %72 = and i32 %71, 255
  %73 = inttoptr i64 %69 to ptr
  store i32 %72, ptr %73, align 4
  %74 = add nsw i64 %69, 4
  store i64 %74, ptr %18, align 8
  %75 = lshr i64 %70, 8
  %76 = icmp eq i64 %75, 0
  br i1 %76, label %284, label %68
77:
  br i1 %61, label %83, label %78
78:
  %79 = icmp eq i64 %32, 6
  %80 = select i1 %79, i64 34, i64 0
  %81 = call fastcc i32 @4(ptr %5, i64 %2, i64 %3, i64 %80)
  %82 = icmp eq i32 %81, 0
  br i1 %82, label %286, label %285
83:
  %84 = and i64 %3, 4
  %85 = icmp eq i64 %84, 0
  br i1 %85, label %287, label %86
86:
  %87 = add i64 %2, 32
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = shl nsw i64 %3, 1
  %91 = add nsw i64 %89, %90
  %92 = inttoptr i64 %91 to ptr
  %93 = load i32, ptr %92, align 4
  %94 = and i32 %93, 1
  %95 = icmp eq i32 %94, 0
  br i1 %95, label %96, label %287
96:
  %97 = lshr exact i32 %93, 1
  %98 = zext nneg i32 %97 to i64
  %99 = add i64 %91, 4
  %100 = inttoptr i64 %99 to ptr
  %101 = add i64 %89, 8
  %102 = add i64 %89, 208
  %103 = inttoptr i64 %102 to ptr
  br label %104
104:
  %105 = phi i64 [ 0, %96 ], [ %160, %145 ]
  %106 = icmp eq i64 %105, %98
  br i1 %106, label %287, label %159
107:
  %108 = load i64, ptr %103, align 8
  %109 = lshr i64 %169, 5
  %110 = xor i64 %109, -8
  %111 = add i64 %108, %110
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add nsw i64 %113, 40
  %115 = add i64 %113, 36
  %116 = inttoptr i64 %115 to ptr
  %117 = load i32, ptr %116, align 4
  %118 = zext i32 %117 to i64
  %119 = icmp eq i32 %117, 0
  br i1 %119, label %287, label %120
120:
  %121 = phi i1 [ true, %137 ], [ false, %107 ]
  %122 = phi i64 [ %142, %137 ], [ 0, %107 ]
  %123 = phi i64 [ %150, %137 ], [ 0, %107 ]
  br label %147
124:
  %125 = icmp ugt i32 %154, 47
  br i1 %125, label %126, label %287
126:
  %127 = icmp ult i32 %154, 58
  %128 = icmp eq i32 %154, 95
  %129 = or i1 %127, %128
  br i1 %129, label %130, label %287
130:
  %131 = icmp samesign ult i64 %149, 3
  %132 = shl nsw i64 %149, 3
  %133 = shl nuw nsw i64 %155, %132
  %134 = select i1 %131, i64 %133, i64 0
  %135 = or i64 %134, %148
  %136 = icmp eq i64 %150, %118
  br i1 %136, label %144, label %147
137:
  %138 = icmp samesign ult i64 %149, 3
  %139 = shl nsw i64 %149, 3
  %140 = shl nuw nsw i64 %155, %139
  %141 = select i1 %138, i64 %140, i64 0
  %142 = or i64 %141, %148
  %143 = icmp eq i64 %150, %118
  br i1 %143, label %145, label %120
144:
  br i1 %121, label %145, label %287
145:
  %146 = phi i64 [ %135, %144 ], [ %142, %137 ]
  switch i64 %146, label %104 [
    i64 6243927, label %287
    i64 6243923, label %287
  ]
147:
  %148 = phi i64 [ %135, %130 ], [ %122, %120 ]
  %149 = phi i64 [ %150, %130 ], [ %123, %120 ]
  %150 = add nuw nsw i64 %149, 1
  %151 = shl i64 %149, 2
  %152 = add i64 %114, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = zext i32 %154 to i64
  %156 = or i64 %155, 32
  %157 = add nsw i64 %156, -97
  %158 = icmp ult i64 %157, 26
  br i1 %158, label %137, label %124
159:
  %160 = add nuw nsw i64 %105, 1
  %161 = shl i64 %105, 2
  %162 = load i32, ptr %100, align 4
  %163 = zext i32 %162 to i64
  %164 = shl nuw nsw i64 %163, 1
  %165 = add i64 %101, %161
  %166 = add i64 %165, %164
  %167 = inttoptr i64 %166 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = zext i32 %168 to i64
  %170 = and i64 %169, 255
  %171 = icmp eq i64 %170, 6
  br i1 %171, label %107, label %287
172:
  %173 = phi i64 [ 0, %303 ], [ %318, %342 ]
  %174 = icmp eq i64 %173, %312
  br i1 %174, label %236, label %317
175:
  %176 = icmp eq i64 %173, 0
  br i1 %176, label %321, label %177
177:
  %178 = load i64, ptr %18, align 8
  br label %179
179:
  %180 = phi i64 [ %185, %179 ], [ %178, %177 ]
  %181 = phi i64 [ %186, %179 ], [ %291, %177 ]
  %182 = trunc nuw nsw i64 %181 to i32
  %183 = and i32 %182, 255
  %184 = inttoptr i64 %180 to ptr
  store i32 %183, ptr %184, align 4
  %185 = add nsw i64 %180, 4
  store i64 %185, ptr %18, align 8
  %186 = lshr i64 %181, 8
  %187 = icmp eq i64 %186, 0
  br i1 %187, label %321, label %179
188:
  %189 = add i64 %322, 208
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = lshr i64 %337, 8
  %193 = xor i64 %192, -1
  %194 = shl nsw i64 %193, 3
  %195 = add i64 %191, %194
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = add nsw i64 %197, 40
  %199 = add i64 %197, 36
  %200 = inttoptr i64 %199 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = zext nneg i32 %201 to i64
  %203 = icmp ult i32 %201, 16777217
  br i1 %203, label %207, label %204
204:
  %205 = load i64, ptr %314, align 8
  %206 = or i64 %205, 1
  store i64 %206, ptr %314, align 8
  br label %225
207:
  %208 = icmp eq i32 %201, 0
  br i1 %208, label %225, label %209
209:
  %210 = load i64, ptr %18, align 8
  br label %211
211:
  %212 = phi i64 [ %220, %211 ], [ %210, %209 ]
  %213 = phi i64 [ %214, %211 ], [ 0, %209 ]
  %214 = add nuw nsw i64 %213, 1
  %215 = shl i64 %213, 2
  %216 = add i64 %198, %215
  %217 = inttoptr i64 %216 to ptr
  %218 = load i32, ptr %217, align 4
  %219 = inttoptr i64 %212 to ptr
  store i32 %218, ptr %219, align 4
  %220 = add nsw i64 %212, 4
  store i64 %220, ptr %18, align 8
  %221 = icmp eq i64 %214, %202
  br i1 %221, label %225, label %211
222:
  %223 = call fastcc i32 @3(ptr %6, ptr %7, i64 %2, i64 %337)
  %224 = icmp eq i32 %223, 0
  br i1 %224, label %225, label %338
225:
  %226 = load i64, ptr %18, align 8
  br label %227
227:
  %228 = phi i64 [ %226, %225 ], [ %233, %227 ]
  %229 = phi i64 [ %290, %225 ], [ %234, %227 ]
  %230 = trunc i64 %229 to i32
  %231 = and i32 %230, 255
  %232 = inttoptr i64 %228 to ptr
  store i32 %231, ptr %232, align 4
  %233 = add nsw i64 %228, 4
  store i64 %233, ptr %18, align 8
  %234 = lshr i64 %229, 8
  %235 = icmp eq i64 %234, 0
  br i1 %235, label %340, label %227
236:
  %237 = load i64, ptr %18, align 8
  br label %238
238:
  %239 = phi i64 [ %237, %236 ], [ %244, %238 ]
  %240 = phi i64 [ %288, %236 ], [ %245, %238 ]
  %241 = trunc nuw nsw i64 %240 to i32
  %242 = and i32 %241, 255
  %243 = inttoptr i64 %239 to ptr
  store i32 %242, ptr %243, align 4
  %244 = add nsw i64 %239, 4
  store i64 %244, ptr %18, align 8
  %245 = lshr i64 %240, 8
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %354, label %238
247:
  %248 = phi i32 [ 0, %24 ], [ 1, %352 ], [ 1, %338 ], [ 0, %354 ], [ 0, %283 ], [ 0, %286 ], [ 1, %285 ], [ 0, %284 ]
  ret i32 %248
249:
  %250 = phi i64 [ %38, %36 ], [ %58, %42 ], [ %40, %39 ]
  %251 = icmp slt i64 %250, 0
  br i1 %251, label %252, label %255
252:
  %253 = inttoptr i64 %19 to ptr
  store i32 45, ptr %253, align 4
  %254 = add nsw i64 %19, 4
  br label %255
255:
  %256 = phi i64 [ %254, %252 ], [ %19, %249 ]
  %257 = tail call i64 @llvm.abs.i64(i64 %250, i1 true)
  %258 = icmp samesign ugt i64 %257, 9
  br i1 %258, label %259, label %264
259:
  %260 = phi i64 [ %261, %259 ], [ 1, %255 ]
  %261 = mul nuw nsw i64 %260, 10
  %262 = mul nuw nsw i64 %260, 100
  %263 = icmp samesign ugt i64 %262, %257
  br i1 %263, label %264, label %259
264:
  %265 = phi i64 [ 1, %255 ], [ %261, %259 ]
  br label %266
266:
  %267 = phi i64 [ %280, %273 ], [ %256, %264 ]
  %268 = phi i64 [ %281, %273 ], [ %265, %264 ]
  %269 = icmp eq i64 %268, 0
  br i1 %269, label %270, label %273
270:
  %271 = inttoptr i64 %267 to ptr
  store i32 48, ptr %271, align 4
  %272 = add nsw i64 %267, 4
  store i64 %272, ptr %18, align 8
  br label %283
273:
  %274 = udiv i64 %257, %268
  %275 = freeze i64 %274
  %276 = urem i64 %275, 10
  %277 = trunc nuw nsw i64 %276 to i32
  %278 = or disjoint i32 %277, 48
  %279 = inttoptr i64 %267 to ptr
  store i32 %278, ptr %279, align 4
  %280 = add nsw i64 %267, 4
  store i64 %280, ptr %18, align 8
  %281 = udiv i64 %268, 10
  %282 = icmp samesign ult i64 %268, 10
  br i1 %282, label %283, label %266
283:
  store ptr null, ptr %0, align 8
  br label %247
284:
  store ptr null, ptr %0, align 8
  br label %247
285:
  store ptr null, ptr %1, align 8
  br label %247
286:
  store ptr null, ptr %0, align 8
  br label %247
287:
  %288 = phi i64 [ 125, %83 ], [ 15934, %86 ], [ 41, %126 ], [ 41, %124 ], [ 41, %145 ], [ 41, %144 ], [ 93, %104 ], [ 41, %145 ], [ 41, %159 ], [ 41, %107 ]
  %289 = phi i1 [ true, %83 ], [ true, %86 ], [ false, %126 ], [ false, %124 ], [ false, %107 ], [ false, %104 ], [ false, %159 ], [ false, %144 ], [ false, %145 ], [ false, %145 ]
  %290 = phi i64 [ 0, %83 ], [ 0, %86 ], [ 540949024, %126 ], [ 540949024, %124 ], [ 540949024, %145 ], [ 540949024, %144 ], [ 138482121760, %104 ], [ 540949024, %145 ], [ 540949024, %159 ], [ 540949024, %107 ]
  %291 = phi i64 [ 8236, %83 ], [ 8236, %86 ], [ 541081632, %126 ], [ 541081632, %124 ], [ 541081632, %145 ], [ 541081632, %144 ], [ 8236, %104 ], [ 541081632, %145 ], [ 541081632, %159 ], [ 541081632, %107 ]
  %292 = phi i1 [ false, %83 ], [ false, %86 ], [ false, %126 ], [ false, %124 ], [ %106, %107 ], [ %106, %104 ], [ %106, %159 ], [ %106, %144 ], [ %106, %145 ], [ %106, %145 ]
  %293 = phi i64 [ 123, %83 ], [ 15420, %86 ], [ 40, %126 ], [ 40, %124 ], [ 40, %145 ], [ 40, %144 ], [ 91, %104 ], [ 40, %145 ], [ 40, %159 ], [ 40, %107 ]
  br label %294
294:
  %295 = phi i64 [ %19, %287 ], [ %300, %294 ]
  %296 = phi i64 [ %293, %287 ], [ %301, %294 ]
  %297 = trunc nuw nsw i64 %296 to i32
  %298 = and i32 %297, 255
  %299 = inttoptr i64 %295 to ptr
  store i32 %298, ptr %299, align 4
  %300 = add nsw i64 %295, 4
  store i64 %300, ptr %18, align 8
  %301 = lshr i64 %296, 8
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %303, label %294
303:
  %304 = add i64 %2, 32
  %305 = inttoptr i64 %304 to ptr
  %306 = shl nsw i64 %3, 1
  %307 = load i64, ptr %305, align 8
  %308 = add nsw i64 %307, %306
  %309 = inttoptr i64 %308 to ptr
  %310 = load i32, ptr %309, align 4
  %311 = lshr i32 %310, 1
  %312 = zext nneg i32 %311 to i64
  %313 = add i64 %2, 40
  %314 = inttoptr i64 %313 to ptr
  %315 = or disjoint i64 %306, 4
  %316 = add i64 %306, 8
  br label %172
317:
  %318 = add nuw nsw i64 %173, 1
  %319 = load i64, ptr %314, align 8
  %320 = icmp eq i64 %319, 0
  br i1 %320, label %175, label %236
321:
  %322 = load i64, ptr %305, align 8
  br i1 %289, label %323, label %325
323:
  %324 = shl i64 %173, 2
  br label %342
325:
  %326 = add i64 %315, %322
  %327 = inttoptr i64 %326 to ptr
  %328 = load i32, ptr %327, align 4
  %329 = zext i32 %328 to i64
  %330 = shl nuw nsw i64 %329, 1
  %331 = shl i64 %173, 2
  %332 = add nuw nsw i64 %331, 8
  %333 = add i64 %332, %322
  %334 = add i64 %333, %330
  %335 = inttoptr i64 %334 to ptr
  %336 = load i32, ptr %335, align 4
  %337 = zext i32 %336 to i64
  br i1 %292, label %188, label %222
338:
  %339 = load ptr, ptr %7, align 8
  store ptr %339, ptr %1, align 8
  br label %247
340:
  %341 = load i64, ptr %305, align 8
  br label %342
342:
  %343 = phi i64 [ %324, %323 ], [ %331, %340 ]
  %344 = phi i64 [ %322, %323 ], [ %341, %340 ]
  %345 = add i64 %316, %343
  %346 = add i64 %345, %344
  %347 = inttoptr i64 %346 to ptr
  %348 = load i32, ptr %347, align 4
  %349 = zext i32 %348 to i64
  %350 = call fastcc i32 @3(ptr %8, ptr %9, i64 %2, i64 %349)
  %351 = icmp eq i32 %350, 0
  br i1 %351, label %172, label %352
352:
  %353 = load ptr, ptr %9, align 8
  store ptr %353, ptr %1, align 8
  br label %247
354:
  store ptr null, ptr %0, align 8
  br label %247
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc i32 @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 32
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %7, 208
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = ashr i64 %2, 8
  %12 = xor i64 %11, -1
  %13 = shl nsw i64 %12, 3
  %14 = add i64 %10, %13
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, 40
  %18 = add i64 %16, 36
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = zext nneg i32 %20 to i64
  %22 = icmp eq i64 %3, 0
  br i1 %22, label %67, label %58
23:
  %24 = add i64 %1, 40
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = or i64 %26, 1
  store i64 %27, ptr %25, align 8
  br label %50
28:
  %29 = icmp eq i32 %20, 0
  br i1 %29, label %50, label %30
30:
  %31 = add i64 %1, 48
  %32 = inttoptr i64 %31 to ptr
  br label %69
33:
  %34 = load i64, ptr %32, align 8
  %35 = inttoptr i64 %34 to ptr
  store i32 92, ptr %35, align 4
  %36 = add nsw i64 %34, 4
  store i64 %36, ptr %32, align 8
  %37 = getelementptr inbounds nuw i64, ptr @0, i64 %81
  %38 = load i64, ptr %37, align 8
  br label %39
39:
  %40 = phi i64 [ %79, %85 ], [ %38, %33 ]
  %41 = icmp sgt i64 %80, 1
  br i1 %41, label %78, label %42
42:
  %43 = trunc nuw i64 %40 to i32
  br label %44
44:
  %45 = phi i32 [ %75, %69 ], [ %43, %42 ]
  %46 = load i64, ptr %32, align 8
  %47 = inttoptr i64 %46 to ptr
  store i32 %45, ptr %47, align 4
  %48 = add nsw i64 %46, 4
  store i64 %48, ptr %32, align 8
  %49 = icmp eq i64 %71, %21
  br i1 %49, label %50, label %69
50:
  br i1 %22, label %89, label %51
51:
  %52 = add i64 %1, 48
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = trunc nuw nsw i64 %3 to i32
  %56 = inttoptr i64 %54 to ptr
  store i32 %55, ptr %56, align 4
  %57 = add nsw i64 %54, 4
  store i64 %57, ptr %53, align 8
  br label %89
58:
  %59 = add i64 %1, 48
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = trunc nuw nsw i64 %3 to i32
  %63 = inttoptr i64 %61 to ptr
  store i32 %62, ptr %63, align 4
  %64 = add nsw i64 %61, 4
  store i64 %64, ptr %60, align 8
  br label %67
65:
  %66 = phi i32 [ 0, %89 ], [ 1, %78 ]
  ret i32 %66
67:
  %68 = icmp ult i32 %20, 16777217
  br i1 %68, label %28, label %23
69:
  %70 = phi i64 [ 0, %30 ], [ %71, %44 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 2
  %73 = add i64 %17, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  br i1 %22, label %44, label %76
76:
  %77 = zext i32 %75 to i64
  br label %78
78:
  %79 = phi i64 [ %40, %39 ], [ %77, %76 ]
  %80 = phi i64 [ %82, %39 ], [ 6, %76 ]
  %81 = phi i64 [ %83, %39 ], [ 0, %76 ]
  %82 = add nsw i64 %80, -1
  %83 = add nuw nsw i64 %81, 1
  %84 = icmp samesign ult i64 %81, 6
  br i1 %84, label %85, label %65
85:
  %86 = getelementptr inbounds nuw i64, ptr @1, i64 %81
  %87 = load i64, ptr %86, align 8
  %88 = icmp eq i64 %79, %87
  br i1 %88, label %33, label %39
89:
  store ptr null, ptr %0, align 8
  br label %65
}
define i64 @to_string(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @3(ptr %4, ptr %5, i64 %0, i64 %1)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %11, label %41
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 192
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %19, label %20
19:
  store i64 1, ptr %16, align 8
  br label %20
20:
  %21 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %41
26:
  %27 = sub nsw i64 %21, %8
  %28 = ashr i64 %27, 2
  %29 = load i64, ptr %13, align 8
  %30 = add i64 %29, 208
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @2(ptr %3, i64 %32, i64 %8, i64 %28)
  %33 = load i64, ptr %3, align 8
  %34 = icmp sgt i64 %33, -1
  br i1 %34, label %35, label %38
35:
  %36 = shl i64 %33, 8
  %37 = or disjoint i64 %36, 6
  br label %41
38:
  %39 = load i64, ptr %23, align 8
  %40 = or i64 %39, 1
  store i64 %40, ptr %23, align 8
  br label %41
41:
  %42 = phi i64 [ undef, %2 ], [ 0, %20 ], [ %37, %35 ], [ 0, %38 ]
  ret i64 %42
}
define i64 @write_lines(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %0, 112
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %14 = ptrtoint ptr %13 to i64
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 168
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = sub nsw i64 %14, %20
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = load i64, ptr %12, align 8
  %25 = icmp slt i64 %2, 1
  br i1 %25, label %26, label %32
26:
  %27 = phi i64 [ %24, %3 ], [ %45, %41 ]
  store i64 %24, ptr %12, align 8
  %28 = load i64, ptr %7, align 8
  %29 = icmp eq i64 %28, 0
  %30 = sub nsw i64 %27, %24
  %31 = select i1 %29, i64 %30, i64 0
  br label %47
32:
  %33 = phi i64 [ %42, %41 ], [ 0, %3 ]
  %34 = shl i64 %33, 2
  %35 = add i64 %34, %1
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = zext i32 %37 to i64
  %39 = call fastcc i32 @3(ptr %4, ptr %5, i64 %0, i64 %38)
  %40 = icmp eq i32 %39, 0
  br i1 %40, label %41, label %47
41:
  %42 = add nuw nsw i64 %33, 1
  %43 = load i64, ptr %12, align 8
  %44 = inttoptr i64 %43 to ptr
  store i32 10, ptr %44, align 4
  %45 = add nsw i64 %43, 4
  store i64 %45, ptr %12, align 8
  %46 = icmp eq i64 %2, %42
  br i1 %46, label %26, label %32
47:
  %48 = phi i64 [ %31, %26 ], [ undef, %32 ]
  ret i64 %48
}
define i64 @print_line(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = call fastcc i32 @3(ptr %4, ptr %5, i64 %0, i64 %1)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %39, label %46
13:
  %14 = phi i64 [ %19, %13 ], [ %42, %41 ]
  %15 = phi i64 [ %20, %13 ], [ 8224, %41 ]
  %16 = trunc nuw nsw i64 %15 to i32
  %17 = and i32 %16, 255
  %18 = inttoptr i64 %14 to ptr
  store i32 %17, ptr %18, align 4
  %19 = add nsw i64 %14, 4
  store i64 %19, ptr %9, align 8
  %20 = lshr i64 %15, 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %43, label %13
22:
  %23 = add i64 %0, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %37
27:
  %28 = add i64 %0, 32
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %30, 216
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = load i64, ptr %9, align 8
  %35 = inttoptr i64 %33 to ptr
  %36 = tail call i64 %35(i64 %10, i64 %34)
  br label %37
37:
  store i64 %10, ptr %9, align 8
  %38 = select i1 %40, i64 258, i64 %2
  br label %46
39:
  %40 = icmp eq i64 %2, 0
  br i1 %40, label %22, label %41
41:
  %42 = load i64, ptr %9, align 8
  br label %13
43:
  %44 = call fastcc i32 @3(ptr %6, ptr %7, i64 %0, i64 %2)
  %45 = icmp eq i32 %44, 0
  br i1 %45, label %22, label %46
46:
  %47 = phi i64 [ %38, %37 ], [ undef, %3 ], [ undef, %43 ]
  ret i64 %47
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.abs.i64(i64, i1 immarg)
declare i64 @llvm.umin.i64(i64, i64)
